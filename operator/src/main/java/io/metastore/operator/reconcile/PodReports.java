package io.metastore.operator.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.metastore.operator.manifest.Ports;
import io.metastore.operator.member.MemberAddress;
import io.metastore.operator.member.MemberCalls;
import io.metastore.operator.member.MemberEntry;
import io.metastore.operator.member.MemberReport;
import io.metastore.operator.member.MemberResponse;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Queries the members in all pods in parallel. */
@ApplicationScoped
public class PodReports {
    /** Maximum number of concurrent queries for all clusters; further ones wait. */
    private static final int QUESTIONS_MAX = 32;

    private final MemberCalls calls;
    private final ExecutorService threads = Executors.newFixedThreadPool(QUESTIONS_MAX);

    public PodReports(MemberCalls calls) {
        this.calls = calls;
    }

    /** The responses of the running pods, by ordinal. */
    public Map<Integer, MemberResponse> ask(Map<Integer, MemberAddress> addresses) {
        Map<Integer, CompletableFuture<MemberResponse>> asked = new TreeMap<>();
        addresses.forEach(
                (ordinal, address) ->
                        asked.put(
                                ordinal,
                                CompletableFuture.supplyAsync(
                                        () -> calls.report(address), threads)));
        Map<Integer, MemberResponse> responses = new TreeMap<>();
        asked.forEach((ordinal, response) -> responses.put(ordinal, response.join()));
        return responses;
    }

    /**
     * The linearizable member list, from the leader if possible, otherwise from a member that knows
     * one.
     */
    public Optional<List<MemberEntry>> members(
            Map<Integer, MemberAddress> addresses, Map<Integer, MemberReport> reports) {
        return reports.entrySet().stream()
                .filter(report -> report.getValue().leaderId() != 0)
                .sorted(
                        Comparator.comparing(
                                report ->
                                        report.getValue().leaderId()
                                                != report.getValue().memberId()))
                .map(report -> addresses.get(report.getKey()))
                .flatMap(address -> calls.members(address).stream())
                .findFirst();
    }

    /** Host and port for the clients of a running pod. */
    public static Optional<String> target(Pod pod) {
        return Optional.ofNullable(pod.getStatus().getPodIP())
                .filter(ip -> pod.getMetadata().getDeletionTimestamp() == null)
                .map(ip -> (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + Ports.CLIENT);
    }

    @PreDestroy
    public void stop() {
        threads.shutdownNow();
    }
}
