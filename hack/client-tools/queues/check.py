"""Runs Celery, RQ and BullMQ workers under a steady flow of jobs, until standard input ends.

Usage: check.py PAGE BINDING ADDRESS

The clients connect with the code on the manual's PAGE. BINDING is a folder with the files of a connection Secret, and
ADDRESS replaces its host name. Fails if a worker exits, gets an error reply, or misses a job.
"""
import itertools
import os
import re
import subprocess
import sys
import threading
import time
from pathlib import Path

HERE = Path(__file__).parent
QUEUES = ["celery", "rq", "bullmq"]
ERROR_REPLY = re.compile(r".*(UNBLOCKED|READONLY|read only replica|NOREPLICAS|NOPERM|no permissions|defaulting to insecure).*")
page, binding, address = sys.argv[1:]
folder = Path(binding)


def copy_recipe(language, file):
    code = re.search(rf"```{language}\n(.*?)```", Path(page).read_text(), re.S)[1]
    (folder / file).write_text(code.replace("/bindings/shop", binding))


def numbers(state, queue):
    file = folder / f"{state}-{queue}"
    return set(file.read_text().split()) if file.exists() else set()


def log(queue):
    return (folder / f"log-{queue}").read_text()


def produce(queue, send):
    for number in itertools.count():
        send(number)
        jobs.record("sent", queue, number)
        if stopping.wait(0.25):
            return


def check_clients():
    for queue, worker in workers.items():
        assert worker.poll() is None, f"The {queue} worker has exited:\n{log(queue)[-3000:]}"
        assert not (error := ERROR_REPLY.search(log(queue))), f"The {queue} worker logged: {error[0]}"
    assert stopping.is_set() or all(producer.is_alive() for producer in producers), "A producer has failed."


def await_jobs(queue, expected):
    deadline = time.monotonic() + 90
    while missing := expected - numbers("done", queue):
        check_clients()
        assert time.monotonic() < deadline, f"The {queue} worker lost the jobs {missing}:\n{log(queue)[-3000:]}"
        time.sleep(0.1)


def start(queue, *command):
    with open(folder / f"log-{queue}", "w") as output:
        return subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output)


copy_recipe("python", "recipe.py")
copy_recipe("js", "recipe.js")
os.environ.update(BINDING=binding, ADDRESS=address, PYTHONPATH=f"{HERE}:{binding}", NODE_PATH=str(HERE.parent / "node_modules"))
sys.path.append(binding)
import jobs  # It needs the recipe and those variables.

workers = {
    "celery": start("celery", sys.executable, "-m", "celery", "--app=jobs", "worker", "--concurrency=1", "--without-gossip"),
    "rq": start("rq", sys.executable, "-c", "import jobs; jobs.work_for_rq()"),
    "bullmq": start("bullmq", "node", HERE / "bullmq.js"),
}
stopping = threading.Event()
producers = [threading.Thread(target=produce, args=arguments, daemon=True) for arguments in jobs.SENDERS.items()]
try:
    for producer in producers:
        producer.start()
    for name in QUEUES:
        await_jobs(name, {"0"})
    print("ready", flush=True)
    sys.stdin.read()
    for name in QUEUES:
        # The last of these jobs hasn't been sent yet, so the producer must still work too.
        await_jobs(name, {str(number) for number in range(len(numbers("sent", name)) + 2)})
        print(f"{name} has done {len(numbers('done', name))} jobs.")
    check_clients()
finally:
    stopping.set()
    for process in workers.values():
        process.terminate()
