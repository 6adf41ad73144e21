package io.metastore.cli.etcdctl.kv;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.ChangeDelta;
import com.github.difflib.patch.Chunk;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;

/** The lines that differ between two texts. */
public final class LineDiff {
    /** The time of the search grows with the square of the number of lines that differ. */
    private static final int DIFFERENCES_MAX = 4000;

    private LineDiff() {}

    /** Returns removed lines with a minus sign and added ones with a plus sign, in order. */
    static List<String> of(String before, String after) {
        return aligned(before, after).stream().filter(line -> !line.startsWith(" ")).toList();
    }

    /** The same with the common lines between them, each after a space. */
    public static List<String> aligned(String before, String after) {
        List<String> old = before.lines().toList();
        List<String> lines = new ArrayList<>();
        int shown = 0;
        for (AbstractDelta<String> change : changes(old, after.lines().toList())) {
            Chunk<String> removed = change.getSource();
            old.subList(shown, removed.getPosition()).forEach(line -> lines.add(" " + line));
            removed.getLines().forEach(line -> lines.add("-" + line));
            change.getTarget().getLines().forEach(line -> lines.add("+" + line));
            shown = removed.getPosition() + removed.size();
        }
        old.subList(shown, old.size()).forEach(line -> lines.add(" " + line));
        return lines;
    }

    private static List<AbstractDelta<String>> changes(List<String> old, List<String> changed) {
        try {
            return DiffUtils.diff(old, changed, new Limit()).getDeltas();
        } catch (CancellationException tooDifferent) {
            return List.of(allBetweenCommonEnds(old, changed));
        }
    }

    private static AbstractDelta<String> allBetweenCommonEnds(
            List<String> old, List<String> changed) {
        int common = Math.min(old.size(), changed.size());
        int start = 0;
        while (start < common && old.get(start).equals(changed.get(start))) {
            start++;
        }
        int end = 0;
        while (start + end < common
                && old.get(old.size() - 1 - end).equals(changed.get(changed.size() - 1 - end))) {
            end++;
        }
        return new ChangeDelta<>(
                new Chunk<>(start, old.subList(start, old.size() - end)),
                new Chunk<>(start, changed.subList(start, changed.size() - end)));
    }

    private static final class Limit implements DiffAlgorithmListener {
        @Override
        public void diffStart() {}

        @Override
        public void diffStep(int differences, int max) {
            if (differences > DIFFERENCES_MAX) {
                throw new CancellationException();
            }
        }

        @Override
        public void diffEnd() {}
    }
}
