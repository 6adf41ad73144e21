#!/usr/bin/env python3
"""Writes how the JSON of Kubernetes differs from its protobuf, as its Go types say.

usage: fields.py [MODULES] >common/src/main/resources/io/metastore/kubernetes/fields.txt

MODULES is the directory k8s.io in Go's module cache, which build.sh fills. Each line has a message
and its fields: `name` is left out of the JSON if it is zero, `name=other` has another name, and
`+name` is null if it is missing.
"""
import glob
import os
import re
import sys

VERSION = "@v0.36.3"
PACKAGES = [
    "api" + VERSION + "/*/v*",
    "apimachinery" + VERSION + "/pkg/apis/meta/v1",
    "apimachinery" + VERSION + "/pkg/runtime",
    "apimachinery" + VERSION + "/pkg/types",
]
NUMBERS_AND_TEXTS = {"string", "bool", "int", "int32", "int64", "uint8", "uint32", "uint64", "float64"}
FIELD = re.compile(r"^\s*(\w+)\s+(\S+)\s+`(.*?)`", re.M)


def sources(modules):
    for package in PACKAGES:
        for directory in sorted(glob.glob(os.path.join(modules, package))):
            name = ".".join(directory.split("/")[-2:])
            for path in sorted(glob.glob(directory + "/*.go")):
                if not path.endswith("_test.go") and "generated" not in path:
                    with open(path, encoding="utf-8") as source:
                        yield name, source.read()


def rules(body, simple):
    for _, go_type, tags in FIELD.findall(body):
        json = re.search(r'json:"([^",]+)((?:,\w+)*)"', tags)
        proto = re.search(r'protobuf:"[^"]*name=(\w+)', tags)
        if not json or not proto or json[1] == "-":
            continue
        is_simple = go_type.split(".")[-1] in simple and go_type[0] not in "*["
        if "omitzero" in json[2] or ("omitempty" in json[2] and is_simple):
            yield proto[1]
        elif "omitempty" not in json[2] and go_type.startswith(("*", "[", "map")):
            yield "+" + proto[1]
        if proto[1] != json[1]:
            yield proto[1] + "=" + json[1]


def main():
    modules = sys.argv[1] if len(sys.argv) > 1 else os.path.expanduser("~/go/pkg/mod/k8s.io")
    files = list(sources(modules))
    simple = set(NUMBERS_AND_TEXTS)
    for _, text in files:
        for name, base in re.findall(r"^type (\w+) (\w+)$", text, re.M):
            if base in NUMBERS_AND_TEXTS:
                simple.add(name)
    for package, text in files:
        for name, body in re.findall(r"^type (\w+) struct \{\n(.*?)^\}", text, re.M | re.S):
            found = " ".join(rules(body, simple))
            # Nobody stores lists and options.
            if found and not name.endswith(("List", "Options")):
                print(package + "." + name, found)


main()
