"""Writes and reads Protobuf and JSON records with Confluent's serializers, which may not register schemas.

Prints one JSON document with what happened.

Usage: schema_client.py BROKERS REGISTRY_URL SCHEMAS_FOLDER produce|consume
"""

import importlib.resources
import json
import sys
import tempfile
import time
import uuid

from confluent_kafka import Consumer, Producer
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext, SerializationError
from grpc_tools import protoc

brokers, url, schemas, action = sys.argv[1:]
registry = SchemaRegistryClient({"url": url})
ORDERS, CUSTOMERS = (SerializationContext(topic, MessageField.VALUE) for topic in ("orders", "customers"))


def generate_order_class():
    with tempfile.TemporaryDirectory() as folder:
        well_known = importlib.resources.files("grpc_tools") / "_proto"
        options = [f"-I{schemas}", f"-I{well_known}", f"--python_out={folder}"]
        if protoc.main(["protoc", *options, "shop/money.proto", "shop/order.proto"]) != 0:
            sys.exit("protoc failed")
        sys.path.insert(0, folder)
        return importlib.import_module("shop.order_pb2").Order


Order = generate_order_class()


def produce():
    settings = {"auto.register.schemas": False, "use.latest.version": True}
    write_order = ProtobufSerializer(Order, registry, settings)
    write_customer = JSONSerializer(None, registry, conf=settings)
    values = {
        "orders": write_order(Order(id="a", total={"currency": "EUR", "cents": 250}), ORDERS),
        "customers": write_customer({"name": "b", "address": {"city": "Oslo"}}, CUSTOMERS),
    }
    try:
        # Only the referenced schema forbids this record.
        write_customer({"name": "c", "address": {"city": 7}}, CUSTOMERS)
        rejected = None
    except SerializationError as error:
        rejected = str(error)
    failures = []
    producer = Producer({"bootstrap.servers": brokers})
    for topic, value in values.items():
        producer.produce(topic, value, on_delivery=lambda error, _: error and failures.append(error))
    if producer.flush(60) > 0 or failures:
        sys.exit(f"the records were not delivered: {failures}")
    return {"rejected": rejected}


def consume():
    read_order = ProtobufDeserializer(Order, schema_registry_client=registry)
    read_customer = JSONDeserializer(None, schema_registry_client=registry)
    consumer = Consumer({"bootstrap.servers": brokers, "group.id": str(uuid.uuid4()), "auto.offset.reset": "earliest"})
    consumer.subscribe(["orders", "customers"])
    records = {}
    deadline = time.monotonic() + 60
    while len(records) < 2 and time.monotonic() < deadline:
        message = consumer.poll(1)
        if message is None or message.error():
            continue
        if message.topic() == "orders":
            order = read_order(message.value(), ORDERS)
            value = {"id": order.id, "cents": order.total.cents}
        else:
            value = read_customer(message.value(), CUSTOMERS)
        records[message.topic()] = {"schemaId": int.from_bytes(message.value()[1:5], "big"), "value": value}
    consumer.close()
    return records


print(json.dumps({"produce": produce, "consume": consume}[action]()))
