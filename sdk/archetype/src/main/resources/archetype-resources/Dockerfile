# The engine's image. It needs the engine's programs, and sh for "upm connect". UPM brings its agent, and ignores ENTRYPOINT and CMD.
ARG BASE=docker.io/library/debian:12
FROM $BASE

# Replace this with the packages of your engine and its client.
ARG PACKAGES=perl-base
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends $PACKAGES \
 && rm -rf /var/lib/apt/lists/*

# In a Pod, the engine runs with the userId of the plugin's descriptor.
USER 1000:1000
