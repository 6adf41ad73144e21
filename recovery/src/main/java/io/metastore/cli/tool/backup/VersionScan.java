package io.metastore.cli.tool.backup;

import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.tool.snapshot.WorkOption;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.KeyScan;
import io.metastore.continuous.WorkDirectory;
import io.metastore.feed.Base;
import io.metastore.feed.SegmentHeader;
import io.metastore.undo.versions.VersionReader;
import io.metastore.undo.versions.VersionSpan;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/**
 * Gives a {@link VersionReader} what a backup has, from the last base before its span on. Used
 * once.
 */
final class VersionScan implements KeyScan.Findings {
    private final Invocation call;
    private final VersionReader reader;
    private final VersionSpan span;
    private boolean coversStart;

    VersionScan(Invocation call, VersionReader reader) {
        this.call = call;
        this.reader = reader;
        this.span = reader.span();
    }

    void read(Catalog catalog, long timeline) throws IOException {
        List<SegmentHeader> chapters =
                catalog.chapters().stream()
                        .filter(chapter -> chapter.getTimeline() == timeline)
                        .toList();
        int first = 0;
        for (int i = 0; i < chapters.size(); i++) {
            Base base = chapters.get(i).getBase();
            // A base may have changes that were made while it was saved, up to the first mark of
            // its chapter.
            long savedMillis =
                    Math.max(base.getTimeMillis(), chapters.get(i).getFirstMark().getTimeMillis());
            if (base.getRevision() <= span.after() || savedMillis / 1000 < span.sinceSecond()) {
                first = i;
                coversStart = true;
            }
        }

        try (WorkDirectory room = WorkOption.open(call.arguments())) {
            new KeyScan(catalog.location(), reader::wants, room.path(), this)
                    .read(chapters.subList(first, chapters.size()), span.to());
        }
    }

    @Override
    public KeyValue kept(KeyValue version) {
        return reader.kept(version);
    }

    @Override
    public void state(long revision, Collection<KeyValue> keys) {
        reader.addBase(revision, keys, coversStart);
        coversStart = false;
    }

    @Override
    public void changes(long revision, List<Event> events, long second, boolean timely) {
        // A vague time still shows that a change is before the span.
        reader.addChanges(revision, events, timely || second < span.sinceSecond() ? second : 0);
    }

    @Override
    public void damage(String message) {
        coversStart = false;
        reader.addDamage();
        call.terminal().alert(message + "; see backup verify");
    }
}
