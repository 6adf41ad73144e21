package io.metastore.watch;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.WatchResponse;

/**
 * Sends the responses of a watch stream to its client. All calls come from the event loop of the
 * stream.
 */
public interface WatchSink {
    /**
     * Whether a response can be sent without queueing. When this becomes true again, the transport
     * calls {@link WatchStream#onReady()}.
     */
    boolean isReady();

    /** Sends a response. Called only while {@link #isReady()}. */
    void send(WatchResponse response);

    /**
     * Begins a response that is too large to be in memory at once. Only a watcher with previous
     * values and without fragments gets one. Called only while {@link #isReady()}.
     *
     * @param head the response without its events
     * @param eventBytes the encoded size of the parts that follow
     */
    default void sendHead(WatchResponse head, long eventBytes) {
        throw new IllegalStateException("this client takes no response in parts");
    }

    /**
     * Continues that response. No other one comes before its last part. Called only while {@link
     * #isReady()}.
     *
     * @param events has nothing but events
     */
    default void sendPart(WatchResponse events, boolean last) {
        throw new IllegalStateException("this client takes no response in parts");
    }

    /** Ends the call with an error. No other call follows. */
    void fail(EtcdError error);
}
