apiVersion: v2
name: upm
description: Databases on Kubernetes, one small runtime and one plugin per engine
type: application
version: 0.4.0
appVersion: 0.4.0
kubeVersion: ">=1.29.0-0"
