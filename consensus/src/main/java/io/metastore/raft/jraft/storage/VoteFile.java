package io.metastore.raft.jraft.storage;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import io.metastore.disk.DurableFiles;
import io.metastore.raft.Operations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps term and vote in one file with a checksum, and makes each change durable before the member
 * answers for it. The library's own file has no checksum, and a damaged one could make a member
 * vote twice in a term. The library calls this class while it holds its lock. Any thread may read
 * the term.
 */
public final class VoteFile implements RaftMetaStorage {
    /** Prepares a term in which this member is a candidate. */
    @FunctionalInterface
    public interface Candidacy {
        void prepare(long term) throws IOException;
    }

    private final Path file;
    private final Operations operations = new Operations();
    private volatile Vote vote;
    private @Nullable NodeImpl node;
    private Candidacy candidacy = term -> {};
    private LongFunction<PeerId> comingVote = term -> PeerId.emptyPeer();

    VoteFile(Path file, Vote vote) {
        this.file = file;
        this.vote = vote;
    }

    @Override
    public boolean init(RaftMetaStorageOptions options) {
        node = options.getNode();
        return true;
    }

    @Override
    public void shutdown() {
        // Every change is durable already.
    }

    @Override
    public long getTerm() {
        return vote.term();
    }

    @Override
    public PeerId getVotedFor() {
        var peer = new PeerId();
        peer.parse(vote.votedFor());
        return peer;
    }

    @Override
    public boolean setTerm(long term) {
        return save(new Vote(term, vote.votedFor()));
    }

    @Override
    public boolean setVotedFor(PeerId peer) {
        var next = new Vote(vote.term(), peer.toString());
        return next.equals(vote) || save(next);
    }

    @Override
    public boolean setTermAndVotedFor(long term, PeerId peer) {
        return save(new Vote(term, (peer.isEmpty() ? comingVote.apply(term) : peer).toString()));
    }

    /**
     * Sets who knows the vote that follows a new term, so that one write stores both. To be called
     * before the start.
     */
    public void anticipate(LongFunction<PeerId> voteInTerm) {
        comingVote = voteInTerm;
    }

    /** Sets what happens before this member votes for itself. To be called before the start. */
    public void beforeOwnVote(Candidacy preparation) {
        candidacy = preparation;
    }

    public Operations operations() {
        return operations;
    }

    private boolean save(Vote next) {
        operations.begin();
        try {
            if (node != null && next.votedFor().equals(node.getServerId().toString())) {
                candidacy.prepare(next.term());
            }
            DurableFiles.replace(file, next.encode());
            vote = next;
            return true;
        } catch (IOException e) {
            report(e);
            return false;
        } finally {
            operations.end();
        }
    }

    private void report(IOException cause) {
        var error =
                new RaftException(
                        ErrorType.ERROR_TYPE_META,
                        RaftError.EIO,
                        "cannot write " + file + ": " + cause);
        if (node != null) {
            node.onError(error);
        }
    }
}
