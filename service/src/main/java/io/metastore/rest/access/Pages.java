package io.metastore.rest.access;

import com.google.protobuf.ByteString;
import io.metastore.node.auth.NamedPage;
import io.metastore.node.auth.NamedPageRequest;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.ContinueToken;
import io.metastore.rest.resource.AtRevision;
import io.metastore.rest.resource.Items;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Pages of users and roles. */
final class Pages {
    private Pages() {}

    static NamedPageRequest request(Call call) {
        var parameters = call.parameters();
        return new NamedPageRequest(
                ContinueToken.parse(parameters.text("continue")).toStringUtf8(),
                Objects.requireNonNullElse(parameters.text("contains"), ""),
                parameters.limit());
    }

    static <T, S> AtRevision<Items<S>> of(
            NamedPage<T> page, Function<T, ByteString> name, Function<T, S> shown) {
        List<T> items = page.items();
        String next =
                page.more() ? ContinueToken.text(name.apply(items.get(items.size() - 1))) : null;
        return new AtRevision<>(
                page.revision(), new Items<>(items.stream().map(shown).toList(), next));
    }
}
