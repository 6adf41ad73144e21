// Selectors fills in a table with what the parser of kubectl makes of label selectors.
//
//	go run . ../../../../common/src/test/resources/io/metastore/query/selectors.txt
//
// The first line of the table is a list of sets of labels, in JSON. Each other line begins with a selector, as a text
// of JSON. After a tab follows "error", or a digit for each set: 1 if the selector matches it.
package main

import (
	"encoding/json"
	"log"
	"os"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: selectors TABLE")
	}
	table, err := os.ReadFile(os.Args[1])
	check(err)
	lines := strings.Split(strings.TrimSpace(string(table)), "\n")
	var sets []labels.Set
	check(json.Unmarshal([]byte(lines[0]), &sets))
	for i := 1; i < len(lines); i++ {
		quoted, _, _ := strings.Cut(lines[i], "\t")
		var text string
		check(json.Unmarshal([]byte(quoted), &text))
		lines[i] = quoted + "\t" + result(text, sets)
	}
	check(os.WriteFile(os.Args[1], []byte(strings.Join(lines, "\n")+"\n"), 0o644))
}

func result(text string, sets []labels.Set) string {
	selector, err := labels.Parse(text)
	if err != nil {
		return "error"
	}
	digits := []byte(strings.Repeat("0", len(sets)))
	for i, set := range sets {
		if selector.Matches(set) {
			digits[i] = '1'
		}
	}
	return string(digits)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
