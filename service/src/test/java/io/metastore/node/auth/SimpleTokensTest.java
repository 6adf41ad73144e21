package io.metastore.node.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.AuthDisableRequest;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.command.Command;
import io.metastore.sharing.Caches;
import io.metastore.sharing.SharedCache;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimpleTokensTest {
    private static final long TTL_MILLIS = 1000;

    private final UserFixture fixture = new UserFixture();
    private final SharedCache.Share cache = new SharedCache(1 << 20).newShare();
    private long nowMillis = 1_800_000_000_000L;
    private final SimpleTokens tokens = tokens();
    private final SimpleTokens otherMember = tokens();

    private SimpleTokens tokens() {
        return new SimpleTokens(fixture.key(), fixture.uses(), TTL_MILLIS, () -> nowMillis, cache);
    }

    private String issue(String user) {
        tokens.ready(Runnable::run);
        fixture.member.applySent();
        return tokens.issue(fixture.state(), fixture.account(user));
    }

    private void assertInvalid(SimpleTokens member, String token) {
        assertThatThrownBy(() -> member.verify(fixture.state(), token))
                .hasMessage(EtcdError.INVALID_AUTH_TOKEN.message());
    }

    @Test
    void every_member_accepts_a_token() {
        String token = issue("alice");

        assertThat(tokens.verify(fixture.state(), token).user()).isEqualTo("alice");
        assertThat(otherMember.verify(fixture.state(), token).user()).isEqualTo("alice");
    }

    @Test
    void every_member_refuses_a_token_that_has_been_ended() {
        String ended = issue("alice");
        nowMillis++;
        String other = issue("alice");
        otherMember.verify(fixture.state(), ended);

        tokens.end(fixture.state(), ended, Runnable::run);
        fixture.member.applySent();

        List.of(tokens, otherMember, tokens()).forEach(member -> assertInvalid(member, ended));
        assertThat(tokens.verify(fixture.state(), other).user()).isEqualTo("alice");
    }

    @Test
    void a_forged_token_is_refused() {
        String token = issue("alice");
        String signature = token.substring(token.lastIndexOf('.'));
        String forged = issue("root").replaceAll("\\.[^.]*$", "") + signature;

        assertInvalid(tokens, forged);
        for (String nonsense : new String[] {"", ".", "..", "a.b.c", "a.1.!", token + "x", "a"}) {
            assertInvalid(tokens, nonsense);
        }
    }

    @Test
    void a_token_expires_after_its_last_use() {
        String token = issue("alice");
        nowMillis += TTL_MILLIS;
        tokens.verify(fixture.state(), token);
        nowMillis += TTL_MILLIS;
        tokens.verify(fixture.state(), token);
        nowMillis += TTL_MILLIS + 1;

        assertInvalid(tokens, token);
        assertInvalid(tokens, token);
    }

    @Test
    void another_member_accepts_a_token_that_has_been_in_use_for_long() {
        String token = issue("alice");
        String unused = issue("root");
        for (int i = 0; i < 5; i++) {
            nowMillis += TTL_MILLIS - 100;
            tokens.verify(fixture.state(), token);
        }
        fixture.member.applySent();

        assertThat(otherMember.verify(fixture.state(), token).user()).isEqualTo("alice");
        assertInvalid(otherMember, unused);
    }

    @Test
    void a_new_password_ends_the_tokens_of_its_user_only() {
        String alice = issue("alice");
        String root = issue("root");
        tokens.verify(fixture.state(), alice);
        fixture.changePassword("alice", "other");

        assertInvalid(tokens, alice);
        assertInvalid(otherMember, alice);
        assertThat(tokens.verify(fixture.state(), root).user()).isEqualTo("root");
    }

    @Test
    void tokens_end_when_authentication_is_switched_off() {
        String token = issue("root");
        tokens.verify(fixture.state(), token);
        fixture.change(
                Command.newBuilder().setAuthDisable(AuthDisableRequest.getDefaultInstance()));
        fixture.change(Command.newBuilder().setAuthEnable(AuthEnableRequest.getDefaultInstance()));

        assertInvalid(tokens, token);
        String other = issue("root");
        assertThat(tokens.verify(fixture.state(), other).user()).isEqualTo("root");
    }

    @Test
    void a_token_that_has_left_the_cache_goes_on_from_its_last_shared_use() {
        String shared = issue("alice");
        String unshared = issue("root");
        nowMillis += 400;
        tokens.verify(fixture.state(), unshared);
        nowMillis += 400;
        tokens.verify(fixture.state(), shared);
        fixture.member.applySent();

        Caches.crowdOut(cache);
        nowMillis += 400;

        assertThat(tokens.verify(fixture.state(), shared).user()).isEqualTo("alice");
        assertInvalid(tokens, unshared);
    }
}
