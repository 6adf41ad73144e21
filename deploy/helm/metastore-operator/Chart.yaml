apiVersion: v2
name: metastore-operator
description: The operator that runs clusters of MetaStore, with the definitions of its resources
type: application
version: 0.8.0
appVersion: 0.8.0
