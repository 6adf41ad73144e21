package io.metastore.cli;

import io.metastore.app.sources.ServerSettings;

/** Runs a node until it is stopped. */
interface NodeRunner {
    /** Returns the exit code after the node has stopped. Errors have been printed. */
    int run(ServerSettings settings);
}
