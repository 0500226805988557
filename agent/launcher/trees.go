package main

import (
	"errors"
	"fmt"
	"io/fs"
	"log"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

const (
	// A tree is an installed copy of the agent. images/agent/install creates these two next to the first tree: a
	// file with the id of the tree that the next agent should run from, and the directory of those trees.
	treeNote   = "tree"
	treeFolder = "trees"
	// How long an agent from a new tree may take to report that it is healthy.
	treeTrial = 60 * time.Second
	// How often an agent from a new tree may fail before the launcher rolls back to the previous tree.
	treeTries = 3
	// The exit code of an agent that exits in order to switch to another tree.
	renew = 75

	treeHome    = "UPM_HOME"
	treeRoot    = "UPM_TREES"
	treeRunning = "UPM_TREE"
	treeRefused = "UPM_TREES_REFUSED"
)

var treeForm = regexp.MustCompile(`^[a-z0-9]{1,40}$`)

// installations chooses the tree to run the agent from: the one that contains this launcher, or one installed later. A new
// tree is on probation until an agent from it is healthy. If it fails, this launcher never runs it again.
type installations struct {
	root    string
	run     string
	trusted string // "" for the first tree
	running string
	failed  map[string]int
	refused []string
}

func newInstallations(run string) (*installations, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	return &installations{root: filepath.Dir(filepath.Dir(self)), run: run, failed: map[string]int{}}, nil
}

// next returns the command to run now, and additional environment variables.
func (f *installations) next() (command, environment []string, err error) {
	f.running = f.wanted()
	if f.onTrial() {
		if err := os.Remove(f.proof()); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, nil, err
		}
	}
	home := f.home(f.running)
	return []string{filepath.Join(home, "bin", "java"), "@" + filepath.Join(home, "agent.args")},
		[]string{
			treeHome + "=" + home,
			treeRoot + "=" + f.root,
			treeRunning + "=" + f.running,
			treeRefused + "=" + strings.Join(f.refused, ","),
		}, nil
}

func (f *installations) home(tree string) string {
	if tree == "" {
		return f.root
	}
	return filepath.Join(f.root, treeFolder, tree)
}

// wanted returns the requested tree if it is usable, and otherwise the previous one.
func (f *installations) wanted() string {
	content, err := os.ReadFile(filepath.Join(f.root, treeNote))
	if err != nil {
		return f.trusted
	}
	tree := strings.TrimSpace(string(content))
	if !treeForm.MatchString(tree) || slices.Contains(f.refused, tree) {
		return f.trusted
	}
	if _, err := os.Stat(f.home(tree)); err != nil {
		return f.trusted
	}
	return tree
}

func (f *installations) onTrial() bool {
	return f.running != f.trusted
}

// proof returns the file that an agent creates when it is healthy.
func (f *installations) proof() string {
	return filepath.Join(f.run, "serves-"+f.running)
}

// check ends the probation if the agent is healthy.
func (f *installations) check() {
	if !f.onTrial() {
		return
	}
	if _, err := os.Stat(f.proof()); err == nil {
		log.Printf("the agent from tree %s is healthy", f.running)
		f.trusted = f.running
	}
}

// ended handles the agent's exit, and reports whether to start the next one without a backoff.
func (f *installations) ended(code int) bool {
	f.check()
	if code == renew && f.wanted() != f.running {
		return true
	}
	if !f.onTrial() {
		return false
	}
	f.failed[f.running]++
	if f.failed[f.running] >= treeTries {
		log.Print(fmt.Sprintf("no agent from tree %s became healthy in %d attempts: ", f.running, treeTries) +
			"rolling back to the previous tree")
		f.refused = append(f.refused, f.running)
		return true
	}
	return false
}
