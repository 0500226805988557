package main

import (
	"archive/zip"
	"encoding/base64"
	"encoding/json"
	"io/fs"
	"path"
	"path/filepath"
	"strings"
	"testing"
)

const releasedKey = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="

// releasedManifest has the fields of a manifest that say how to read its objects.
type releasedManifest struct {
	Compression string            `json:"compression"`
	KeyID       string            `json:"keyId"`
	Position    map[string]string `json:"position"`
	Objects     []struct {
		Key string `json:"key"`
		sums
	} `json:"objects"`
}

// Every object of every release's bucket is decrypted and decompressed, and has both checksums of its manifest.
func TestReadsReleasedObjects(t *testing.T) {
	archives, _ := filepath.Glob("../../acceptance/released/*/bucket.zip")
	if len(archives) == 0 {
		t.Fatal("acceptance/released has no bucket")
	}
	for _, archive := range archives {
		t.Run(filepath.Base(filepath.Dir(archive)), func(t *testing.T) {
			server := startMock(t)
			server.objects = readZip(t, archive)
			checked := 0
			for key, content := range server.objects {
				if path.Base(key) == "manifest.json" {
					checked += checkObjects(t, server, key, content)
				}
			}
			if checked == 0 {
				t.Error("no manifest names an object")
			}
		})
	}
}

func checkObjects(t *testing.T, server *mock, key string, content []byte) int {
	var manifest releasedManifest
	if err := json.Unmarshal(content, &manifest); err != nil {
		t.Fatalf("%s: %v", key, err)
	}
	for _, object := range manifest.Objects {
		format := encoding{Compression: strings.ToLower(manifest.Compression), Context: path.Base(object.Key)}
		if manifest.KeyID != "" {
			format.Key, _ = base64.StdEncoding.DecodeString(releasedKey)
			if manifest.Position["upm:mac"] == "" {
				format.Manifest = "unsigned"
			}
		}
		check := task{Verb: "check", Store: server.store(), Key: locate(server, key, object.Key), Encoding: format, Expected: &object.sums}
		if _, err := check.do(t.Context(), newReports(&tail{})); err != nil {
			t.Errorf("%s: %v", key, err)
		}
	}
	return len(manifest.Objects)
}

// locate returns an object's key. The files of a WAL archive have unique names, and are not in the folders of their manifests.
func locate(server *mock, manifest, name string) string {
	if strings.Contains(manifest, "_wal/") {
		for key := range server.objects {
			if path.Base(key) == name {
				return key
			}
		}
	}
	return path.Join(path.Dir(manifest), name)
}

func readZip(t *testing.T, archive string) map[string][]byte {
	files, err := zip.OpenReader(archive)
	if err != nil {
		t.Fatal(err)
	}
	defer files.Close()
	contents := map[string][]byte{}
	for _, file := range files.File {
		if contents[file.Name], err = fs.ReadFile(files, file.Name); err != nil {
			t.Fatal(err)
		}
	}
	return contents
}
