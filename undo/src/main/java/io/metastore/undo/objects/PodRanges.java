package io.metastore.undo.objects;

import com.google.common.net.InetAddresses;
import com.google.common.primitives.Ints;
import java.math.BigInteger;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ranges of addresses that nodes have for their pods. A range is kept as the bits that its
 * addresses share, so two overlap if one begins with the other. One thread.
 */
final class PodRanges {
    private final NavigableMap<String, String> nodesByBits = new TreeMap<>();

    void add(String range, String node) {
        nodesByBits.put(bits(range), node);
    }

    /** Another node that has addresses of a range. */
    Optional<String> holderOf(String range, String node) {
        String bits = bits(range);
        Stream<String> wider =
                IntStream.range(1, bits.length())
                        .mapToObj(length -> bits.substring(0, length))
                        .filter(nodesByBits::containsKey)
                        .map(nodesByBits::get);
        Stream<String> within = nodesByBits.subMap(bits, bits + "2").values().stream();
        return Stream.concat(wider, within).filter(holder -> !holder.equals(node)).findFirst();
    }

    /** Begins with the size of the address. What is no range equals only itself. */
    private static String bits(String range) {
        String[] parts = range.split("/", -1);
        Integer length = parts.length == 2 ? Ints.tryParse(parts[1]) : null;
        if (length == null || length < 0 || !InetAddresses.isInetAddress(parts[0])) {
            return range + "/";
        }
        byte[] address = InetAddresses.forString(parts[0]).getAddress();
        int size = Byte.SIZE * address.length;
        String all = new BigInteger(1, address).setBit(size).toString(2).substring(1);
        return size + ":" + all.substring(0, Math.min(length, size));
    }
}
