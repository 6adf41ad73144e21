package io.metastore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ManualLinksTest {
    private static final List<String> DIRECTORIES =
            List.of(
                    "",
                    "docs",
                    "docs/adr",
                    "docs/using",
                    "docs/running",
                    "docs/developing",
                    "examples",
                    "src/test",
                    "src/test/kube",
                    "src/test/tools");
    private static final Pattern CODE = Pattern.compile("(?s)```.*?```");
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#]*)(?:#([^)]*))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    @Test
    void every_link_leads_to_a_file_and_its_heading() throws IOException {
        List<Path> pages = new ArrayList<>();
        for (String directory : DIRECTORIES) {
            try (Stream<Path> files = Files.list(Path.of("..", directory))) {
                files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
            }
        }
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            brokenLinks(page).forEach(link -> broken.add(page + ": " + link));
        }

        assertThat(pages)
                .contains(Path.of("../README.md"), Path.of("../docs/running/production.md"));
        assertThat(broken).isEmpty();
    }

    @Test
    void a_missing_file_or_heading_is_found(@TempDir Path directory) throws IOException {
        Path page = directory.resolve("a.md");
        Files.writeString(
                page,
                """
                ## Keep etcd's `unit`
                [1](#keep-etcds-unit) [2](a.md#keep-etcds-unit) [3](https://example.com/b.md)
                [4](b.md) [5](a.md#comment)
                ```sh
                # comment [6](c.md)
                ```
                """);

        assertThat(brokenLinks(page)).containsExactly("](b.md)", "](a.md#comment)");
    }

    private static List<String> brokenLinks(Path page) throws IOException {
        List<String> broken = new ArrayList<>();
        for (MatchResult link : LINK.matcher(prose(page)).results().toList()) {
            Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
            String anchor = link.group(2);
            if (!Files.exists(target) || (anchor != null && !anchors(target).contains(anchor))) {
                broken.add(link.group());
            }
        }
        return broken;
    }

    /** The anchors that GitHub gives the headings. */
    private static List<String> anchors(Path page) throws IOException {
        return HEADING.matcher(prose(page))
                .results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                .map(text -> text.replaceAll("[^\\w -]", "").replace(' ', '-'))
                .toList();
    }

    private static String prose(Path page) throws IOException {
        return CODE.matcher(Files.readString(page)).replaceAll("");
    }
}
