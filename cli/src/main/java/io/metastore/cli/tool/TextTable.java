package io.metastore.cli.tool;

import io.metastore.text.ControlCharacters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** A table with borders, like those of etcd's tools. */
public final class TextTable {
    private final List<List<String>> rows = new ArrayList<>();
    private final boolean likeEtcdctl;

    /** A table with all texts on the left. */
    public TextTable(String... headings) {
        this(List.of(headings), false);
    }

    private TextTable(List<String> headings, boolean likeEtcdctl) {
        this.likeEtcdctl = likeEtcdctl;
        rows.add(headings.stream().map(text -> text.toUpperCase(Locale.ROOT)).toList());
    }

    /**
     * @param rows the headings, followed by the rows
     * @param likeEtcdctl whether headings are centred and cells are on the right
     */
    public static String of(List<List<String>> rows, boolean likeEtcdctl) {
        var table = new TextTable(rows.get(0), likeEtcdctl);
        rows.stream().skip(1).forEach(row -> table.row(row.toArray()));
        return table.toString();
    }

    public void row(Object... cells) {
        rows.add(
                Arrays.stream(cells).map(String::valueOf).map(ControlCharacters::escaped).toList());
    }

    @Override
    public String toString() {
        int[] widths = widths();
        var text = new StringBuilder(line(widths, "┌", "┬", "┐"));
        for (int i = 0; i < rows.size(); i++) {
            text.append(cells(rows.get(i), widths, i == 0));
            if (i == 0) {
                text.append(line(widths, "├", "┼", "┤"));
            }
        }
        return text.append(line(widths, "└", "┴", "┘")).toString();
    }

    private int[] widths() {
        int[] widths = new int[rows.get(0).size()];
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        return widths;
    }

    private static String line(int[] widths, String left, String middle, String right) {
        var parts = new ArrayList<String>();
        for (int width : widths) {
            parts.add("─".repeat(width + 2));
        }
        return left + String.join(middle, parts) + right + "\n";
    }

    private String cells(List<String> row, int[] widths, boolean headings) {
        var text = new StringBuilder("│");
        for (int i = 0; i < widths.length; i++) {
            String cell = row.get(i);
            int free = widths[i] - cell.length();
            int left = likeEtcdctl ? free / (headings ? 2 : 1) : 0;
            text.append(" ".repeat(1 + left))
                    .append(cell)
                    .append(" ".repeat(free - left))
                    .append(" │");
        }
        return text.append('\n').toString();
    }
}
