package io.metastore.app;

import io.metastore.app.sources.ServerSettings;

/** Runs a node until it is stopped. */
public interface NodeRunner {
    /** Returns the exit code after the node has stopped. Errors have been printed. */
    int run(ServerSettings settings);
}
