package io.metastore.operator.certificate;

import java.time.Instant;
import java.util.Optional;

/**
 * The CA of a cluster or a pool, and how far it has replaced the previous one. The certificates of
 * each stage work with those of the next, so pods may load them in any order.
 *
 * @param since when the stage began
 * @param previousCertificates in PEM format; empty once they are no longer trusted
 * @param previous also empty if its key is lost
 */
public record CaState(
        Authority current,
        int generation,
        Stage stage,
        Instant since,
        String previousCertificates,
        Optional<Authority> previous) {

    /**
     * The stages of a replacement, in their order. The names are stored, and are reasons of a
     * condition.
     */
    public enum Stage {
        /** Both CAs are trusted, and the previous one signs. */
        AddingTrust,
        /** The new CA signs for clients, which have to load their certificates. */
        AwaitingClients,
        /** It signs for the members too. */
        SwitchingMembers,
        /** Only the new CA is trusted, but members may not know that yet. */
        RemovingTrust,
        Current
    }

    /** A CA that replaces none. */
    public static CaState of(Authority authority, int generation) {
        return new CaState(
                authority, generation, Stage.Current, Instant.EPOCH, "", Optional.empty());
    }

    /** The first stage of a replacement by this CA. */
    public CaState replacing(String certificates, Optional<Authority> signer, Instant now) {
        return new CaState(current, generation, Stage.AddingTrust, now, certificates, signer);
    }

    public CaState next(Instant now) {
        return switch (stage) {
            case AddingTrust -> withBoth(Stage.AwaitingClients, now);
            case AwaitingClients -> withBoth(Stage.SwitchingMembers, now);
            case SwitchingMembers ->
                    new CaState(
                            current, generation, Stage.RemovingTrust, now, "", Optional.empty());
            case RemovingTrust, Current -> of(current, generation);
        };
    }

    private CaState withBoth(Stage next, Instant now) {
        return new CaState(current, generation, next, now, previousCertificates, previous);
    }

    public boolean isReplacing() {
        return stage != Stage.Current;
    }

    /** The content of ca.crt. The new CA comes first, because Kamaji signs with the first one. */
    public String trusted() {
        return current.own().certificate() + previousCertificates;
    }

    /** Who signs for members or for clients now; empty if that key is lost. */
    public Optional<Authority> signer(boolean forMembers) {
        boolean early =
                stage == Stage.AddingTrust || (forMembers && stage == Stage.AwaitingClients);
        return early ? previous : Optional.of(current);
    }
}
