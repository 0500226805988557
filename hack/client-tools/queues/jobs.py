"""The jobs of Celery and RQ. Each records its number in a file."""
import os
import socket

import rq

# The cluster's DNS isn't available here. The certificate is still verified for the Secret's host name.
resolve = socket.getaddrinfo
socket.getaddrinfo = lambda host, *more, **named: resolve(os.environ["ADDRESS"], *more, **named)

from recipe import app, client


def record(state, queue, number):
    with open(f"{os.environ['BINDING']}/{state}-{queue}", "a") as file:
        file.write(f"{number}\n")


@app.task
def celery_job(number):
    record("done", "celery", number)


def work_for_rq():
    rq.Worker([rq_queue], connection=client).work()


rq_queue = rq.Queue(connection=client)
SENDERS = {"celery": celery_job.delay, "rq": lambda number: rq_queue.enqueue(record, "done", "rq", number)}
