package io.metastore.cli.etcdctl.output;

import io.metastore.log.ControlCharacters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A table with borders, centred headings and cells on the right, as etcdctl prints it. */
final class RightAlignedTable {
    private RightAlignedTable() {}

    /**
     * @param cells the headings, followed by the rows
     */
    static String of(List<List<String>> cells) {
        List<List<String>> rows =
                cells.stream()
                        .map(row -> row.stream().map(ControlCharacters::escaped).toList())
                        .toList();
        int[] widths = new int[rows.get(0).size()];
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        var text = new StringBuilder(border(widths, "┌", "┬", "┐"));
        for (int row = 0; row < rows.size(); row++) {
            text.append('│');
            for (int i = 0; i < widths.length; i++) {
                String cell = rows.get(row).get(i);
                int free = widths[i] - cell.length();
                int left = row == 0 ? free / 2 : free;
                text.append(' ')
                        .append(" ".repeat(left))
                        .append(row == 0 ? cell.toUpperCase(Locale.ROOT) : cell)
                        .append(" ".repeat(free - left))
                        .append(" │");
            }
            text.append('\n').append(row == 0 ? border(widths, "├", "┼", "┤") : "");
        }
        return text.append(border(widths, "└", "┴", "┘")).toString();
    }

    private static String border(int[] widths, String left, String middle, String right) {
        List<String> parts = new ArrayList<>();
        for (int width : widths) {
            parts.add("─".repeat(width + 2));
        }
        return left + String.join(middle, parts) + right + "\n";
    }
}
