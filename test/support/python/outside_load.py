"""The librdkafka client that externalClients.ts runs.

Its arguments are the folder with a user's Secret, the topic, the client's name and the maximum number of records.
"""

import sys
import threading
import time
from pathlib import Path

from confluent_kafka import Consumer, Producer

folder, topic, name, most = Path(sys.argv[1]), sys.argv[2], sys.argv[3], int(sys.argv[4])
connection = {
    "bootstrap.servers": (folder / "external.bootstrap.servers").read_text(),
    "security.protocol": "SASL_SSL",
    "sasl.mechanism": "SCRAM-SHA-512",
    "sasl.username": (folder / "username").read_text(),
    "sasl.password": (folder / "password").read_text(),
    "ssl.ca.location": str(folder / "roots.pem"),
    "connections.max.idle.ms": 180000,
}


def say(line):
    # The line and its newline go into one write, because two threads print.
    sys.stdout.write(f"{line}\n")
    sys.stdout.flush()


def read():
    consumer = Consumer(connection | {"group.id": name, "auto.offset.reset": "earliest"})
    consumer.subscribe([topic])
    while True:
        record = consumer.poll(1)
        if record is None:
            continue
        if record.error():
            say(f"failed consumer: {record.error()}")
        else:
            say(f"read {record.key().decode()} {record.value().decode()} {record.partition()} {record.offset()}")


def delivered(error, record):
    say(f"failed {error}" if error else f"written {record.key().decode()} {record.value().decode()}")


threading.Thread(target=read).start()
producer = Producer(connection | {"enable.idempotence": True})
for number in range(most):
    if (folder / "stop").exists():
        break
    producer.produce(topic, key=f"{name}-{number % 50}", value=str(number), on_delivery=delivered)
    producer.poll(0)
    time.sleep(0.1)
producer.flush()
say("flushed")
