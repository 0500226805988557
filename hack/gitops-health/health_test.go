package health

import (
	"flag"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

var (
	liveFile = flag.String("objects", "", "a file with the output of kubectl get -o json")
	liveWant = flag.String("want", "", "the health that all of those objects must have: Healthy, Progressing or Degraded")
)

// recordedObjects returns the objects of the hub's recorded cluster that have a rule, by "KIND/NAME".
func recordedObjects(t *testing.T) map[string]object {
	const folder = repository + "platform/hub/src/test/resources/recorded/"
	objects := map[string]object{}
	for _, o := range readObjects(t, folder+"*/objects.jsonl") {
		if argoScript(t, o) != "" {
			objects[o.GetKind()+"/"+o.GetName()] = o
		}
	}
	// No Plugin was recorded.
	for _, o := range readObjects(t, folder+"derived/objects.yaml") {
		if o.GetKind() == "Plugin" {
			o.SetGeneration(1)
			objects["Plugin/"+o.GetName()] = o
		}
	}
	return objects
}

func expectRules(t *testing.T, o object, want string) {
	t.Helper()
	argo, message := argoHealth(t, o)
	if flux := fluxHealth(t, o); argo != want || flux != want {
		t.Errorf("%s %s: Argo CD reports %s (%s) and Flux %s, want %s", o.GetKind(), o.GetName(), argo, message, flux, want)
	}
}

func expectKstatus(t *testing.T, o object, want string) {
	t.Helper()
	if got := kstatusHealth(t, o); got != want {
		t.Errorf("%s %s: kstatus reports %s, want %s", o.GetKind(), o.GetName(), got, want)
	}
}

func TestRecordedObjects(t *testing.T) {
	for name, o := range recordedObjects(t) {
		rules, kstatus := healthy, healthy
		switch name {
		case "UnitSet/billing", "UnitSet/reports":
			rules, kstatus = progressing, progressing
		case "UnitSet/archive": // hibernated
			kstatus = progressing
		}
		expectRules(t, o, rules)
		expectKstatus(t, o, kstatus)
	}
}

func TestAChangedSpecIsProgressing(t *testing.T) {
	for _, o := range recordedObjects(t) {
		if o.GetKind() == "Backup" || o.GetKind() == "GrpcCall" {
			continue
		}
		o.SetGeneration(o.GetGeneration() + 1)
		expectRules(t, o, progressing)
		expectKstatus(t, o, progressing)
	}
}

func TestAnObjectWithoutStatusIsProgressing(t *testing.T) {
	for _, o := range recordedObjects(t) {
		delete(o.Object, "status")
		expectRules(t, o, progressing)
	}
}

func TestTheDefaultStatusOfAUnitSetIsProgressing(t *testing.T) {
	crd := readObjects(t, repository+"crds/unitsets."+group+".yaml")[0]
	versions, _, err := unstructured.NestedSlice(crd.Object, "spec", "versions")
	check(t, err)
	set := recordedObjects(t)["UnitSet/orders"]
	set.Object["status"], _, err = unstructured.NestedMap(versions[0].(map[string]any), "schema", "openAPIV3Schema", "properties", "status", "default")
	check(t, err)
	expectRules(t, set, progressing)
	expectKstatus(t, set, progressing)
}

func TestStatesThatWereNotRecorded(t *testing.T) {
	recorded := recordedObjects(t)
	for _, c := range []struct{ base, changes, rules, kstatus string }{
		{"UnitSet/orders", "Progressing=True:RollingOut", progressing, healthy},
		{"UnitSet/orders", "Progressing=True:Hibernating", progressing, healthy},
		{"UnitSet/orders", "Progressing=False:Deferred", healthy, healthy},
		{"UnitSet/orders", "Progressing=True:OnDelete", healthy, healthy},
		{"UnitSet/orders", "Progressing=False:Halted", healthy, healthy},
		{"UnitSet/orders", "Ready=False:TopologyNotReady", progressing, progressing},
		{"UnitSet/orders", "Degraded=True:ScaleInRefused", degraded, healthy},
		{"UnitSet/orders", "Ready=False:InvalidSpec Degraded=True:InvalidSpec", degraded, progressing},
		{"UnitSet/reports", "Progressing=False:Deferred", progressing, progressing},
		{"UnitSet/reports", "Progressing=True:OnDelete", progressing, progressing},
		{"UnitSet/reports", "Degraded=True:UnitNotReady", degraded, progressing},
		{"UnitSet/archive", "Progressing=True:Resuming", progressing, progressing},
		{"Backup/orders-before-migration", "Running", progressing, healthy},
		{"Backup/orders-before-migration", "Failed", degraded, healthy},
		{"GrpcCall/orders-1-check-data-7q9mb", "Pending", progressing, healthy},
		{"GrpcCall/orders-1-check-data-7q9mb", "Failed", degraded, healthy},
		{"GrpcCall/orders-1-check-data-7q9mb", "Cancelled", degraded, healthy},
		{"Database/orders-shop", "Ready=False:Waiting", progressing, progressing},
		{"Database/orders-shop", "Ready=False:Failed", degraded, progressing},
		{"DatabaseUser/orders-reader", "Ready=False:Applying", progressing, progressing},
		{"DatabaseUser/orders-reader", "Ready=False:Invalid", degraded, progressing},
		{"BackupSchedule/orders-backup", "Ready=True:Suspended LastBackupSucceeded=False:Failed", healthy, healthy},
		{"BackupSchedule/orders-backup", "Ready=False:Invalid", degraded, progressing},
		{"Project/shop", "Ready=False:Progressing", progressing, progressing},
		{"Project/shop", "Ready=False:HelpNeeded", degraded, progressing},
		{"Plugin/etcd", "Ready=False:FetchFailed", progressing, progressing},
		{"Plugin/etcd", "Ready=False:TooLarge", degraded, progressing},
	} {
		t.Run(c.base+" "+c.changes, func(t *testing.T) {
			base, found := recorded[c.base]
			if !found {
				t.Fatal("this object is not recorded, or its kind has no rule")
			}
			o := withChanges(base, c.changes)
			expectRules(t, o, c.rules)
			expectKstatus(t, o, c.kstatus)
		})
	}
}

// withChanges returns a copy. Each change is a phase, or a condition as "TYPE=STATUS:REASON".
func withChanges(base object, changes string) object {
	o := *base.DeepCopy()
	status := o.Object["status"].(map[string]any)
	for _, change := range strings.Fields(changes) {
		name, value, isCondition := strings.Cut(change, "=")
		if !isCondition {
			status["phase"] = name
			delete(status, "conditions")
			continue
		}
		for _, entry := range status["conditions"].([]any) {
			if condition := entry.(map[string]any); condition["type"] == name {
				condition["status"], condition["reason"], _ = strings.Cut(value, ":")
			}
		}
	}
	return o
}

// TestLiveObjects prints each object's health. Without -want, Argo CD and Flux only have to agree.
func TestLiveObjects(t *testing.T) {
	file := *liveFile
	if file == "" {
		file = repository + "platform/hub/src/test/resources/recorded/shop/objects.jsonl"
	}
	checked := 0
	for _, o := range readObjects(t, file) {
		if argoScript(t, o) == "" {
			continue
		}
		checked++
		want, message := argoHealth(t, o)
		t.Logf("%s %s/%s: Argo CD %s, Flux %s, kstatus %s: %s", o.GetKind(), o.GetNamespace(), o.GetName(), want, fluxHealth(t, o), kstatusHealth(t, o), message)
		if *liveWant != "" {
			want = *liveWant
		}
		expectRules(t, o, want)
	}
	if checked == 0 {
		t.Fatalf("%s has no object of a kind with a rule", file)
	}
}

func TestClones(t *testing.T) {
	for _, c := range []struct{ phase, condition, status, rules string }{
		{"Creating", "Ready", "False", progressing},
		{"Ready", "Copied", "True", healthy},
		{"Refreshing", "Copied", "Unknown", progressing},
		{"Ready", "Copied", "False", degraded},
		{"Failed", "Copied", "False", degraded},
		{"Expired", "Expired", "True", healthy},
	} {
		expectRules(t, object{Object: map[string]any{
			"apiVersion": "platform." + group + "/v1alpha1",
			"kind":       "Clone",
			"metadata":   map[string]any{"name": c.phase, "generation": int64(1)},
			"status": map[string]any{
				"observedGeneration": int64(1),
				"phase":              c.phase,
				"conditions":         []any{map[string]any{"type": c.condition, "status": c.status}},
			},
		}}, c.rules)
	}
}
