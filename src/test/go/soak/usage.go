package main

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
)

// A resource keeps growing if each part of the run needs more than the one before, and the last this much more than
// the first. The first quarter of a run does not count: heaps and caches are still filling.
const (
	growthMax = 1.15
	// Less than this from one part to the next is noise. A steady leak that exceeds growthMax has three times as much.
	stepMin = 1.02
	// Files come and go with flushes, merges and snapshots.
	filesSlack = 20
)

var anonymousMemory = regexp.MustCompile(`RssAnon:\s*(\d+) kB`)

// usage records the memory and the open files of a process.
type usage struct {
	pid             string
	mebibytes, open []int
}

func (u *usage) sample() error {
	status, err := os.ReadFile("/proc/" + u.pid + "/status")
	if err != nil {
		return err
	}
	found := anonymousMemory.FindSubmatch(status)
	if found == nil {
		return fmt.Errorf("process %s has ended", u.pid)
	}
	kibibytes, err := strconv.Atoi(string(found[1]))
	if err != nil {
		return err
	}
	files, err := os.ReadDir("/proc/" + u.pid + "/fd")
	u.mebibytes, u.open = append(u.mebibytes, kibibytes>>10), append(u.open, len(files))
	return err
}

func (u *usage) check() error {
	if keepsGrowing(u.mebibytes, 0) {
		return fmt.Errorf("the memory keeps growing: %v", u)
	}
	if keepsGrowing(u.open, filesSlack) {
		return fmt.Errorf("the open files keep growing: %v", u)
	}
	return nil
}

func (u *usage) String() string {
	return fmt.Sprintf("process %s, by quarter of the run: %v MiB, %v open files", u.pid, quarters(u.mebibytes), quarters(u.open))
}

func keepsGrowing(samples []int, slack int) bool {
	q := quarters(samples)
	return stepMin*float64(q[1]) < float64(q[2]) && stepMin*float64(q[2]) < float64(q[3]) &&
		float64(q[3]-slack) > growthMax*float64(q[1])
}

// quarters returns the median of each quarter of the samples.
func quarters(samples []int) (medians [4]int) {
	for i := range medians {
		part := slices.Sorted(slices.Values(samples[i*len(samples)/4 : (i+1)*len(samples)/4]))
		if len(part) > 0 {
			medians[i] = part[len(part)/2]
		}
	}
	return medians
}
