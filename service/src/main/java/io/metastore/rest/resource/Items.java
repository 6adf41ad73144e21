package io.metastore.rest.resource;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A list, or a page of one.
 *
 * @param next what the client sends to get the next page; null if there is none
 */
@JsonPropertyOrder("items")
public record Items<T>(
        List<T> items,
        @JsonProperty("continue") @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable String next) {
    public static <T> Items<T> all(Stream<T> items) {
        return new Items<>(items.toList(), null);
    }
}
