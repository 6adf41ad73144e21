/**
 * Makes the values readable that Kubernetes stores. It stores its own objects as protobuf, with an
 * envelope that names their kind. Custom resources are JSON, which needs no translation, or CBOR.
 * Also knows what can go wrong when such values are put back without the API server.
 */
@NullMarked
package io.metastore.kubernetes;

import org.jspecify.annotations.NullMarked;
