package io.metastore.raft.jraft.network;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.google.protobuf.MessageLite;
import io.metastore.peer.RequestHandler.Answer;

/** Sends the library's answer to one request. The library answers any request with an error. */
record AnswerContext(Answer answer) implements RpcContext {
    @Override
    public void sendResponse(Object response) {
        if (response instanceof ErrorResponse error) {
            answer.fail(error.getErrorCode(), error.getErrorMsg());
        } else {
            answer.send((MessageLite) response);
        }
    }

    @Override
    public Connection getConnection() {
        throw new UnsupportedOperationException("no request here needs its connection");
    }

    @Override
    public String getRemoteAddress() {
        return "";
    }
}
