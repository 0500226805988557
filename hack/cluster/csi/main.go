// Command csi is a CSI driver whose volumes and snapshots are Btrfs subvolumes, so that both are created in constant time.
//
// One process is the controller, and needs the mounted file system. Another runs on each node, and mounts its device.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"net"
	"os"
	"os/exec"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	registration "k8s.io/kubelet/pkg/apis/pluginregistration/v1"
)

const driverName = "btrfs.upm.local"

func main() {
	socket := flag.String("socket", "", "path of the Unix socket")
	pool := flag.String("pool", "", "for the controller: where the file system is mounted")
	device := flag.String("device", "", "for a node: the block device of the file system")
	nodeName := flag.String("node", "", "for a node: its name")
	flag.Parse()

	server := grpc.NewServer()
	csi.RegisterIdentityServer(server, &identity{})
	if *pool != "" {
		csi.RegisterControllerServer(server, &controller{pool: *pool})
	} else {
		csi.RegisterNodeServer(server, &node{name: *nodeName, device: *device})
		registration.RegisterRegistrationServer(server, &registrar{socket: *socket})
	}
	if err := os.RemoveAll(*socket); err != nil {
		log.Fatal(err)
	}
	listener, err := net.Listen("unix", *socket)
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(server.Serve(listener))
}

type identity struct {
	csi.UnimplementedIdentityServer
}

func (*identity) GetPluginInfo(context.Context, *csi.GetPluginInfoRequest) (*csi.GetPluginInfoResponse, error) {
	return &csi.GetPluginInfoResponse{Name: driverName, VendorVersion: "1"}, nil
}

func (*identity) Probe(context.Context, *csi.ProbeRequest) (*csi.ProbeResponse, error) {
	return &csi.ProbeResponse{}, nil
}

func (*identity) GetPluginCapabilities(context.Context, *csi.GetPluginCapabilitiesRequest) (*csi.GetPluginCapabilitiesResponse, error) {
	service := &csi.PluginCapability_Service{Type: csi.PluginCapability_Service_CONTROLLER_SERVICE}
	return &csi.GetPluginCapabilitiesResponse{
		Capabilities: []*csi.PluginCapability{{Type: &csi.PluginCapability_Service_{Service: service}}},
	}, nil
}

// run returns a gRPC error with the program's output if it fails.
func run(program string, arguments ...string) error {
	if output, err := exec.Command(program, arguments...).CombinedOutput(); err != nil {
		return status.Error(codes.Internal, fmt.Sprintf("%s: %v: %s", program, err, output))
	}
	return nil
}
