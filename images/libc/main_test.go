package main

import (
	"os"
	"path/filepath"
	"reflect"
	"testing"
)

const java = "/opt/upm/bin/java"

var (
	arguments  = []string{"java", "-version", "a b"}
	withLoader = []string{"/opt/upm/bin/libc/java", "--library-path", "/opt/upm/bin/libc", "--argv0", "java", "/opt/upm/bin/java.bin", "-version", "a b"}
	image      = []string{"PATH=/bin", "LD_PRELOAD=libjemalloc.so", "LC_ALL=de_DE", "UPM_AGENT_ONLY=MALLOC_ARENA_MAX"}
)

func expect(t *testing.T, got, want any) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got\n%q\ninstead of\n%q", got, want)
	}
}

func TestUsesTheGlibcOfTheImageOnAmd64(t *testing.T) {
	expect(t, plan(java, arguments, image, true, "amd64"), execution{"/opt/upm/libexec/java", arguments, image})
}

func TestAlwaysUsesItsOwnGlibcOnArm64(t *testing.T) {
	expect(t, plan(java, arguments, image, true, "arm64"), execution{"/opt/upm/bin/libc/java", withLoader, image})
}

func TestHidesTheLibrariesOfAnImageWithoutGlibc(t *testing.T) {
	isolated := []string{
		"PATH=/bin", "UPM_CHILD_ONLY_LD_PRELOAD=libjemalloc.so", "UPM_CHILD_ONLY_LC_ALL=de_DE",
		"LOCPATH=/opt/upm/bin/libc/locale", "LC_ALL=C.UTF-8", "UPM_AGENT_ONLY=MALLOC_ARENA_MAX,LOCPATH,LC_ALL",
	}
	for _, architecture := range []string{"amd64", "arm64"} {
		expect(t, plan(java, arguments, image, false, architecture), execution{"/opt/upm/bin/libc/java", withLoader, isolated})
	}
	helper := plan("/opt/upm/lib/jspawnhelper", []string{"jspawnhelper"}, isolated, false, "amd64")
	expect(t, helper.program, "/opt/upm/bin/libc/jspawnhelper")
	expect(t, helper.environment, isolated)
}

func TestRecognizesGlibc(t *testing.T) {
	const glibc, musl = "lib64/ld-linux-x86-64.so.2", "lib/ld-musl-x86_64.so.1"
	for name, system := range map[string]struct {
		files []string
		glibc bool
	}{
		"Debian":              {[]string{glibc}, true},
		"Debian on arm64":     {[]string{"lib/ld-linux-aarch64.so.1"}, true},
		"Alpine":              {[]string{musl}, false},
		"Alpine with gcompat": {[]string{musl, glibc}, false},
		"no C library":        {nil, false},
	} {
		root := t.TempDir()
		for _, file := range system.files {
			path := filepath.Join(root, file)
			if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(path, nil, 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if got := hasGlibc(root); got != system.glibc {
			t.Errorf("%s has glibc: %v", name, got)
		}
	}
}
