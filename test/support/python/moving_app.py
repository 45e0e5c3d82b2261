"""The librdkafka counterpart of java/MovingApp.java.

The line `producer` or `consumer` on standard input restarts that client.

Usage: moving_app.py SETTINGS_JSON TOPIC NAME
"""

import itertools
import json
import multiprocessing
import os
import sys
import threading
import time
from pathlib import Path

from confluent_kafka import Consumer, Producer

settings, topic, name = json.loads(Path(sys.argv[1]).read_text()), sys.argv[2], sys.argv[3]
restart = threading.Event()


def say(text):
    os.write(1, f"{text}\n".encode())


def delivered(error, message):
    value = message.value().decode()
    say(f"failed {value}: {error}" if error else f"acked {value}")


def write():
    numbers = itertools.count()
    while True:
        restart.clear()
        producer = Producer(settings | {"enable.idempotence": True})
        while not restart.is_set():
            value = f"{name}-{next(numbers)}"
            producer.produce(topic, key=value, value=value, on_delivery=delivered)
            time.sleep(0.2)
            producer.poll(0)
        producer.flush()


def read():
    consumer = Consumer(settings | {"group.id": name})
    consumer.subscribe([topic])
    while True:
        message = consumer.poll(0.5)
        if message is None:
            continue
        error = message.error()
        if error is None:
            say(f"read {message.value().decode()}")
        else:
            # The library itself recovers from all but fatal errors.
            say(f"{'failed' if error.fatal() else 'noticed'} consumer: {error}")


def report_failure(work):
    try:
        work()
    except Exception as error:
        say(f"failed {error!r}")


def start_consumer():
    """The consumer has its own process, because a consumer that hangs cannot be closed."""
    process = multiprocessing.get_context("spawn").Process(target=report_failure, args=(read,))
    process.start()
    return process


def main():
    threading.Thread(target=report_failure, args=(write,), daemon=True).start()
    consumer = start_consumer()
    for line in sys.stdin:
        if line.strip() == "consumer":
            consumer.kill()
            consumer = start_consumer()
        else:
            restart.set()
    consumer.kill()
    os._exit(0)


if __name__ == "__main__":
    main()
