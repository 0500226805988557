package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const (
	// More than a part, and more than a segment.
	randomBytes = 20<<20 + 17
	// KiB, of a process that moves far more than that.
	mostResident = 80 << 10
	manyBytes    = 200 << 20
)

func random(bytes int) program {
	return command("head", "-c", fmt.Sprint(bytes), "/dev/urandom")
}

func TestWhatIsPutIsGotInEveryEncoding(t *testing.T) {
	server := startServer(t)
	for _, compression := range []string{"zstd", "gzip", "none"} {
		for _, key := range [][]byte{nil, testKey(1)} {
			t.Run(fmt.Sprintf("%s, key of %d", compression, len(key)), func(t *testing.T) {
				wanted := task{
					Verb: "put", Store: server.store(), Key: "there/and/back",
					Encoding: encoding{Compression: compression, Key: key, Context: "back"}, Program: random(randomBytes),
				}
				stored, err := run(t, wanted)
				must(t, err)
				if stored.Sums.Bytes != randomBytes {
					t.Errorf("%d bytes", stored.Sums.Bytes)
				}
				if info, err := os.Stat(server.file(wanted.Key)); err != nil || info.Size() != stored.Sums.StoredBytes {
					t.Errorf("stored as %v, %v, and said to be %d", info, err, stored.Sums.StoredBytes)
				}

				wanted.Verb, wanted.Expected, wanted.Program = "get", stored.Sums, command("sha256sum")
				got, err := run(t, wanted)

				must(t, err)
				if !strings.HasPrefix(got.Output, stored.Sums.SHA256) {
					t.Errorf("%s of what was %s", got.Output, stored.Sums.SHA256)
				}
				wanted.Verb = "check"
				checked, err := run(t, wanted)
				must(t, err)
				if *checked.Sums != *stored.Sums {
					t.Errorf("%v, and stored was %v", checked.Sums, stored.Sums)
				}
			})
		}
	}
}

func TestADownloadVerifiesTheOriginalDataWithTheAlgorithmOfItsUpload(t *testing.T) {
	server := startServer(t)
	// These are the algorithms' published checksums of no data.
	for fast, ofNothing := range map[bool]string{
		false: "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
		true:  "xxh128:99aa06d3014798d86001c324468d497f",
	} {
		wanted := task{Verb: "put", Store: server.store(), Key: "data", Encoding: encoding{Compression: "zstd", Key: nil, Context: ""}, Program: command("true")}
		wanted.Store.FastChecksums = fast
		stored, err := run(t, wanted)
		if err != nil || stored.Sums.SHA256 != ofNothing {
			t.Fatalf("The sums of no data are %v, with the error %v.", stored.Sums, err)
		}
		wanted.Program = random(3*batchBytes + 17)
		stored, err = run(t, wanted)
		must(t, err)

		wanted.Verb, wanted.Expected, wanted.Program, wanted.Store.FastChecksums = "get", stored.Sums, command("wc"), !fast
		_, err = run(t, wanted)
		must(t, err)
		wanted.Expected.SHA256 = ofNothing
		_, err = run(t, wanted)
		wantDamaged(t, err)
	}
}

func TestAnEmptyObjectCanBeStored(t *testing.T) {
	server := startServer(t)
	stored, err := run(t, task{
		Verb: "put", Store: server.store(), Key: "empty", Encoding: encoding{Compression: "none", Key: nil, Context: ""}, Program: command("true"),
	})
	must(t, err)
	if stored.Sums.StoredBytes != 0 {
		t.Error(stored.Sums)
	}
	if _, err := os.Stat(server.file("empty")); err != nil {
		t.Error(err)
	}
}

func TestRangesOfFilesBecomeOneObject(t *testing.T) {
	server, file := startServer(t), filepath.Join(t.TempDir(), "segment")
	must(t, os.WriteFile(file, []byte("0123456789"), 0o600))
	put := task{Verb: "put", Store: server.store(), Key: "ranges", Encoding: encoding{Compression: "none"}}
	put.Ranges = []fileRange{{file, 7, 3}, {file, 1, 2}}
	_, err := run(t, put)
	must(t, err)
	if stored, err := os.ReadFile(server.file("ranges")); string(stored) != "78912" {
		t.Errorf("The object has %q: %v.", stored, err)
	}

	put.Key, put.Ranges = "truncated", []fileRange{{file, 7, 4}}
	if _, err := run(t, put); err == nil || !strings.Contains(err.Error(), "was truncated") {
		t.Errorf("The upload ended with %v.", err)
	}
}

func TestAProgramGetsItsInputAndItsEnvironment(t *testing.T) {
	server := startServer(t)
	wanted := task{
		Verb: "put", Store: server.store(), Key: "said", Encoding: encoding{Compression: "none", Key: nil, Context: ""},
		Program: program{
			Command: []string{"sh", "-c", "cat; printenv SAID; pwd"}, Input: []byte("a secret, "),
			Environment: map[string]string{"SAID": "aloud"}, Directory: "/",
		},
	}
	_, err := run(t, wanted)
	must(t, err)

	content, err := run(t, task{Verb: "read", Store: server.store(), Key: "said"})

	must(t, err)
	if string(content.Content) != "a secret, aloud\n/\n" {
		t.Errorf("%q", content.Content)
	}
}

func TestAProgramsFirstErrorOutlastsALongStatement(t *testing.T) {
	for _, cause := range []string{
		"pg_dump: error: query failed: ERROR:  out of shared memory\nHINT:  Increase a parameter.",
		"ERROR 1064 (42000) at line 1: The syntax is wrong.",
	} {
		failing := command("sh", "-c", `{ seq 3000; echo "$0"; seq 9000; echo 'error: the last'; } >&2; exit 1`, cause)

		_, err := failing.produce(t.Context(), io.Discard)

		if err == nil || !strings.Contains(err.Error(), "exit status 1: "+cause+"\n...\n") ||
			!strings.HasSuffix(err.Error(), "9000\nerror: the last") || len(err.Error()) > saidBytes+errorBytes {
			t.Errorf("said: %v", err)
		}
	}
}

func TestOfAProgramThatFailsNothingIsStored(t *testing.T) {
	server := startServer(t)
	wanted := task{
		Verb: "put", Store: server.store(), Key: "half", Encoding: encoding{Compression: "zstd", Key: nil, Context: ""},
		Program: command("sh", "-c", "head -c 30000000 /dev/urandom; echo 'the table is gone' >&2; exit 3"),
	}

	_, err := run(t, wanted)

	if err == nil || !strings.Contains(err.Error(), "exit status 3: the table is gone") || isTransient(err) {
		t.Errorf("said: %v", err)
	}
	if _, err := os.Stat(server.file("half")); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("stored nevertheless: %v", err)
	}
	if left := server.uploads(); left != 0 {
		t.Errorf("%d uploads left", left)
	}
}

func TestWhatWasChangedInTheStoreIsNoticedAndNobodySeesItsEnd(t *testing.T) {
	server := startServer(t)
	for name, spoil := range map[string]func([]byte) []byte{
		"one bit":     func(data []byte) []byte { data[len(data)/2] ^= 1; return data },
		"last byte":   func(data []byte) []byte { data[len(data)-1] ^= 1; return data },
		"shorter":     func(data []byte) []byte { return data[:len(data)-segmentBytes] },
		"longer":      func(data []byte) []byte { return append(data, data[:100]...) },
		"nothing":     func([]byte) []byte { return nil },
		"other order": func(data []byte) []byte { return append(data[segmentBytes:], data[:segmentBytes]...) },
	} {
		for _, encoded := range []encoding{{Compression: "zstd", Key: testKey(1), Context: "it"}, {Compression: "gzip", Key: nil, Context: ""}, {Compression: "none", Key: nil, Context: ""}} {
			t.Run(fmt.Sprintf("%s, %s, key of %d", name, encoded.Compression, len(encoded.Key)), func(t *testing.T) {
				wanted := task{
					Verb: "put", Store: server.store(), Key: "spoilt", Encoding: encoded, Program: random(3 << 20),
				}
				stored, err := run(t, wanted)
				must(t, err)
				data, err := os.ReadFile(server.file("spoilt"))
				must(t, err)
				must(t, os.WriteFile(server.file("spoilt"), spoil(data), 0o600))
				seen := filepath.Join(t.TempDir(), "seen")

				wanted.Verb, wanted.Expected = "get", stored.Sums
				wanted.Program = command("sh", "-c", "cat >/dev/null && touch "+seen)
				_, err = run(t, wanted)

				wantDamaged(t, err)
				if _, err := os.Stat(seen); !errors.Is(err, os.ErrNotExist) {
					t.Error("its reader took it for whole")
				}
				wanted.Verb = "check"
				_, err = run(t, wanted)
				wantDamaged(t, err)
			})
		}
	}
}

func TestAnotherKeyOrAnotherObjectIsRefused(t *testing.T) {
	server := startServer(t)
	for _, key := range []string{"mine", "other"} {
		_, err := run(t, task{
			Verb: "put", Store: server.store(), Key: key, Encoding: encoding{Compression: "zstd", Key: testKey(1), Context: key}, Program: random(100),
		})
		must(t, err)
	}
	wanted := task{Verb: "check", Store: server.store(), Key: "mine", Encoding: encoding{Compression: "zstd", Key: testKey(2), Context: "mine"}}
	_, err := run(t, wanted)
	wantDamaged(t, err)

	wanted.Encoding.Key = testKey(1)
	_, err = run(t, wanted)
	must(t, err)
	wanted.Key = "other"
	_, err = run(t, wanted)
	wantDamaged(t, err)

	wanted.Encoding.Key = []byte("too short")
	if _, err = run(t, wanted); err == nil || err.Error() != "the key has 9 bytes; it must have 32" {
		t.Errorf("said: %v", err)
	}
}

func TestSmallObjectsAreWrittenReadListedAndRemoved(t *testing.T) {
	server := startServer(t)
	for _, key := range []string{"a/one", "a/two", "b/three"} {
		_, err := run(t, task{Verb: "write", Store: server.store(), Key: key, Content: []byte("content of " + key)})
		must(t, err)
	}

	read, err := run(t, task{Verb: "read", Store: server.store(), Key: "a/two"})
	must(t, err)
	if string(read.Content) != "content of a/two" {
		t.Errorf("%q", read.Content)
	}
	_, err = run(t, task{Verb: "remove", Store: server.store(), Key: "a/"})
	must(t, err)
	listed, err := run(t, task{Verb: "list", Store: server.store(), Key: ""})
	must(t, err)
	if fmt.Sprint(listed.Keys) != "[b/three]" {
		t.Error(listed.Keys)
	}

	_, err = run(t, task{Verb: "read", Store: server.store(), Key: "a/two"})

	var missing *missingError
	if !errors.As(err, &missing) || err.Error() != "s3://backups/a/two does not exist" {
		t.Errorf("said: %v", err)
	}
}

func TestARefusalOfTheStoreGetsOneMessage(t *testing.T) {
	server := startServer(t)
	wanted := task{Verb: "write", Store: server.store(), Key: "k"}
	wanted.Store.SecretKey = "a wrong one"

	_, err := run(t, wanted)

	if err == nil || !strings.HasPrefix(err.Error(), "s3://backups/k: SignatureDoesNotMatch: ") || isTransient(err) {
		t.Errorf("said: %v", err)
	}
}

// It must not write on when the agent that asked for it is gone.
func TestTheMoverExitsWithItsCaller(t *testing.T) {
	server := startServer(t)
	line, err := json.Marshal(task{
		Verb: "put", Store: server.store(), Key: "endless", Encoding: encoding{Compression: "none", Key: nil, Context: ""},
		Program: command("cat", "/dev/zero"),
	})
	must(t, err)
	input, agent := io.Pipe()
	ended := make(chan error, 1)
	go func() {
		_, err := serve(context.Background(), bufio.NewReader(input), newReports(io.Discard))
		ended <- err
	}()
	_, err = agent.Write(append(line, '\n'))
	must(t, err)
	await(t, "it uploads", func() bool { return server.uploads() == 1 })

	must(t, agent.Close())

	if err := <-ended; !errors.Is(err, errAbandoned) {
		t.Errorf("ended with %v", err)
	}
	if left := server.uploads(); left != 0 {
		t.Errorf("%d uploads left", left)
	}
}

func TestAStoreThatDiesIsATransientFailure(t *testing.T) {
	server := startServer(t)
	ended := make(chan error, 1)
	go func() {
		wanted := task{
			Verb: "put", Store: server.store(), Key: "lost", Encoding: encoding{Compression: "none", Key: nil, Context: ""},
			Program: command("cat", "/dev/zero"),
		}
		wanted.Store.Attempts = 2
		_, err := runFor(context.Background(), wanted)
		ended <- err
	}()
	await(t, "it uploads", func() bool { return server.uploads() == 1 })

	server.stop()

	if err := <-ended; err == nil || !isTransient(err) {
		t.Errorf("ended with %v", err)
	}
}

func TestMemoryDoesNotGrowWithTheData(t *testing.T) {
	server := startServer(t)
	mover := built(t)
	large := t.TempDir()
	if out, err := exec.Command("sh", "-c", fmt.Sprintf("head -c %d /dev/urandom >%s/ibdata1", manyBytes, large)).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	encoded := encoding{Compression: "zstd", Key: testKey(1), Context: ""}
	for key, source := range map[string]task{
		"data": {Program: random(manyBytes)},
		"tree": {Directory: directory(large)},
	} {
		source.Verb, source.Store, source.Key, source.Encoding = "put", server.store(), key, encoded
		_, err := run(t, source)
		must(t, err)
	}
	for name, wanted := range map[string]task{
		"put":           {Verb: "put", Key: "other", Program: random(manyBytes)},
		"get":           {Verb: "get", Key: "data", Program: command("sha256sum")},
		"put directory": {Verb: "put", Key: "other", Directory: directory(large)},
		"get directory": {Verb: "get", Key: "tree", Directory: directory(t.TempDir())},
	} {
		wanted.Store, wanted.Encoding = server.store(), encoded
		last, most := resident(t, mover, wanted)
		if last.Done == nil || last.Done.Sums.Bytes < manyBytes {
			t.Errorf("%s: %v", name, last)
		}
		t.Logf("%s: %d MiB resident at most", name, most>>10)
		if most == 0 || most > mostResident {
			t.Errorf("%s: %d MiB resident", name, most>>10)
		}
	}
}

func TestTwoProgramsInARowGetTheObject(t *testing.T) {
	server := startServer(t)
	wanted := task{
		Verb: "put", Store: server.store(), Key: "row", Encoding: encoding{Compression: "zstd", Key: testKey(1), Context: "row"},
		Program: command("seq", "1000000"),
	}
	stored, err := run(t, wanted)
	must(t, err)
	next := command("sh", "-c", "tail -1")

	wanted.Verb, wanted.Expected, wanted.Program, wanted.Next = "get", stored.Sums, command("sed", "s/$/!/"), &next
	got, err := run(t, wanted)

	must(t, err)
	if got.Output != "1000000!\n" {
		t.Errorf("%q", got.Output)
	}
}

func TestTheSecondProgramSeesNoEndOfWhatTheFirstDidNotFinish(t *testing.T) {
	server := startServer(t)
	stored, err := run(t, task{
		Verb: "put", Store: server.store(), Key: "row", Encoding: encoding{Compression: "none", Key: nil, Context: ""}, Program: random(3 << 20),
	})
	must(t, err)
	data, err := os.ReadFile(server.file("row"))
	must(t, err)
	for name, one := range map[string]struct {
		first, said string
		damaged     bool
	}{
		"damaged": {"cat", "is damaged", true},
		"fails":   {"cat; echo 'no such event' >&2; exit 4", "exit status 4: no such event", false},
	} {
		t.Run(name, func(t *testing.T) {
			content := append([]byte{}, data...)
			if one.damaged {
				content[len(content)-1] ^= 1
			}
			must(t, os.WriteFile(server.file("row"), content, 0o600))
			seen := filepath.Join(t.TempDir(), "seen")
			next := command("sh", "-c", "cat >/dev/null && touch "+seen)

			_, err := run(t, task{
				Verb: "get", Store: server.store(), Key: "row", Encoding: encoding{Compression: "none", Key: nil, Context: ""},
				Expected: stored.Sums, Program: command("sh", "-c", one.first), Next: &next,
			})

			if err == nil || !strings.Contains(err.Error(), one.said) || isTransient(err) {
				t.Errorf("said: %v", err)
			}
			if _, err := os.Stat(seen); !errors.Is(err, os.ErrNotExist) {
				t.Error("the second took it for whole")
			}
		})
	}
}

func TestOfTwoProgramsTheOneThatFailedIsNamed(t *testing.T) {
	server := startServer(t)
	wanted := task{
		Verb: "put", Store: server.store(), Key: "row", Encoding: encoding{Compression: "none", Key: nil, Context: ""}, Program: random(3 << 20),
	}
	stored, err := run(t, wanted)
	must(t, err)
	next := command("sh", "-c", "head -c 10 >/dev/null; echo 'no such table' >&2; exit 5")

	wanted.Verb, wanted.Expected, wanted.Program, wanted.Next = "get", stored.Sums, command("cat"), &next
	_, err = run(t, wanted)

	if err == nil || !strings.Contains(err.Error(), "exit status 5: no such table") || isTransient(err) {
		t.Errorf("said: %v", err)
	}
}
