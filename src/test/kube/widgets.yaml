# The custom resource of the acceptance scenario.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: widgets.acceptance.metastore.io
spec:
  group: acceptance.metastore.io
  scope: Namespaced
  names: {plural: widgets, singular: widget, kind: Widget}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                size: {type: integer}
                text: {type: string}
            status:
              type: object
              properties:
                observedGeneration: {type: integer}
                sizes: {type: array, items: {type: integer}}
