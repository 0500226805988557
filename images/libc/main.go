// This program stands in for each program of a Java runtime that brings its own C library. It runs the real program
// bin/NAME.bin, either with the image's C library or with the loader and libraries in bin/libc. Both are below bin,
// because Java's tools find their home by that part of the executable's path.
//
// The library path is an argument of the loader, so no child process inherits it.
package main

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
)

const (
	// The agent removes the variables that this one lists from the environment of its child processes.
	agentOnly = "UPM_AGENT_ONLY"
	// The agent passes a variable with this prefix to its child processes, under the name without the prefix.
	childOnly = "UPM_CHILD_ONLY_"
)

// The image's values of these variables refer to the image's C library.
var imageVariables = []string{"LD_PRELOAD", "LD_LIBRARY_PATH", "LD_AUDIT", "LOCPATH", "LC_ALL"}

func main() {
	self, err := os.Executable()
	if err == nil {
		run := plan(self, os.Args, os.Environ(), hasGlibc("/"), runtime.GOARCH)
		err = syscall.Exec(run.program, run.arguments, run.environment)
	}
	fmt.Fprintf(os.Stderr, "%s can't be run: %v\n", os.Args[0], err)
	os.Exit(127)
}

type execution struct {
	program     string
	arguments   []string
	environment []string
}

// plan prefers the image's glibc, which knows the image's name services and locales and shares its memory with the
// engine. Java for arm64 never uses it, because that build needs a newer glibc than many images have.
func plan(self string, arguments, environment []string, imageHasGlibc bool, architecture string) execution {
	home, name := filepath.Dir(filepath.Dir(self)), filepath.Base(self)
	// Both ways execute a link with the program's name, because the kernel names the process after it.
	if imageHasGlibc && architecture == "amd64" {
		return execution{filepath.Join(home, "libexec", name), arguments, environment}
	}
	libc, program := filepath.Join(home, "bin", "libc"), filepath.Join(home, "bin", name+".bin")
	if !imageHasGlibc {
		environment = isolate(environment, filepath.Join(libc, "locale"))
	}
	loader := filepath.Join(libc, name)
	options := []string{loader, "--library-path", libc, "--argv0", arguments[0], program}
	return execution{loader, append(options, arguments[1:]...), environment}
}

// hasGlibc reports whether the image is built on glibc. Alpine's gcompat has a file with the name of glibc's loader,
// so musl's loader takes precedence.
func hasGlibc(root string) bool {
	exists := func(pattern string) bool {
		found, _ := filepath.Glob(filepath.Join(root, pattern))
		return len(found) > 0
	}
	return !exists("lib/ld-musl-*.so.1") && (exists("lib64/ld-linux-x86-64.so.2") || exists("lib/ld-linux-aarch64.so.1"))
}

// isolate hides the image's libraries from Java, and selects a UTF-8 locale. Without one, Java would replace every
// non-ASCII character in file names and arguments. The result says how to restore the environment for child processes.
func isolate(environment []string, locales string) []string {
	if slices.Contains(environment, "LOCPATH="+locales) {
		// Java itself has started this process, as it does with jspawnhelper.
		return environment
	}
	var isolated []string
	added := "LOCPATH,LC_ALL"
	for _, entry := range environment {
		switch name, value, _ := strings.Cut(entry, "="); {
		case name == agentOnly:
			added = value + "," + added
		case slices.Contains(imageVariables, name):
			isolated = append(isolated, childOnly+entry)
		default:
			isolated = append(isolated, entry)
		}
	}
	return append(isolated, "LOCPATH="+locales, "LC_ALL=C.UTF-8", agentOnly+"="+added)
}
