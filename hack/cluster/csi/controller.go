package main

import (
	"context"
	"os"
	"path/filepath"
	"time"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/timestamppb"
)

// The parameters of a StorageClass or a VolumeSnapshotClass with which tests cause faults.
const (
	// The message with which the creation of a volume or a snapshot fails.
	failParameter = "fail"
	// The duration for which a snapshot is taken, but not ready.
	delayParameter = "delay"
)

// controller keeps no state: an id is the name of a subvolume.
type controller struct {
	csi.UnimplementedControllerServer
	pool string
}

func (*controller) ControllerGetCapabilities(context.Context, *csi.ControllerGetCapabilitiesRequest) (*csi.ControllerGetCapabilitiesResponse, error) {
	response := &csi.ControllerGetCapabilitiesResponse{}
	for _, kind := range []csi.ControllerServiceCapability_RPC_Type{
		csi.ControllerServiceCapability_RPC_CREATE_DELETE_VOLUME,
		csi.ControllerServiceCapability_RPC_CREATE_DELETE_SNAPSHOT,
	} {
		response.Capabilities = append(response.Capabilities, &csi.ControllerServiceCapability{
			Type: &csi.ControllerServiceCapability_Rpc{Rpc: &csi.ControllerServiceCapability_RPC{Type: kind}},
		})
	}
	return response, nil
}

func (c *controller) CreateVolume(_ context.Context, request *csi.CreateVolumeRequest) (*csi.CreateVolumeResponse, error) {
	if message := request.Parameters[failParameter]; message != "" {
		return nil, status.Error(codes.ResourceExhausted, message)
	}
	if !c.exists(request.Name) {
		arguments := []string{"subvolume", "create"}
		if snapshot := request.VolumeContentSource.GetSnapshot(); snapshot != nil {
			arguments = []string{"subvolume", "snapshot", c.path(snapshot.SnapshotId)}
		}
		if err := run("btrfs", append(arguments, c.path(request.Name))...); err != nil {
			return nil, err
		}
	}
	return &csi.CreateVolumeResponse{Volume: &csi.Volume{
		VolumeId: request.Name, CapacityBytes: request.CapacityRange.GetRequiredBytes(), ContentSource: request.VolumeContentSource,
	}}, nil
}

func (c *controller) DeleteVolume(_ context.Context, request *csi.DeleteVolumeRequest) (*csi.DeleteVolumeResponse, error) {
	return &csi.DeleteVolumeResponse{}, c.remove(request.VolumeId)
}

func (c *controller) CreateSnapshot(_ context.Context, request *csi.CreateSnapshotRequest) (*csi.CreateSnapshotResponse, error) {
	if message := request.Parameters[failParameter]; message != "" {
		// After ResourceExhausted, the sidecar would keep a deleted snapshot until a retry succeeds.
		return nil, status.Error(codes.Internal, message)
	}
	// A subvolume has the times of its source, so a file beside it has that of its creation.
	stamp := c.path(request.Name) + ".created"
	if !c.exists(request.Name) {
		if err := os.WriteFile(stamp, []byte(request.SourceVolumeId), 0o600); err != nil {
			return nil, err
		}
		if err := run("btrfs", "subvolume", "snapshot", "-r", c.path(request.SourceVolumeId), c.path(request.Name)); err != nil {
			return nil, err
		}
	}
	created, err := os.Stat(stamp)
	if err != nil {
		return nil, err
	}
	// A missing parameter is no delay.
	delay, _ := time.ParseDuration(request.Parameters[delayParameter])
	return &csi.CreateSnapshotResponse{Snapshot: &csi.Snapshot{
		SnapshotId:     request.Name,
		SourceVolumeId: request.SourceVolumeId,
		CreationTime:   timestamppb.New(created.ModTime()),
		ReadyToUse:     time.Since(created.ModTime()) >= delay,
	}}, nil
}

func (c *controller) DeleteSnapshot(_ context.Context, request *csi.DeleteSnapshotRequest) (*csi.DeleteSnapshotResponse, error) {
	if err := c.remove(request.SnapshotId); err != nil {
		return nil, err
	}
	return &csi.DeleteSnapshotResponse{}, os.RemoveAll(c.path(request.SnapshotId) + ".created")
}

func (c *controller) remove(id string) error {
	if !c.exists(id) {
		return nil
	}
	return run("btrfs", "subvolume", "delete", c.path(id))
}

func (c *controller) exists(id string) bool {
	_, err := os.Stat(c.path(id))
	return err == nil
}

func (c *controller) path(id string) string {
	return filepath.Join(c.pool, filepath.Base(id))
}
