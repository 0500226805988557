package io.upm.agent.rpc;

import io.grpc.stub.StreamObserver;
import io.upm.agent.plugin.PluginStore;
import io.upm.agent.plugin.PluginUpload;
import io.upm.agent.protocol.v1.PushRequest;
import io.upm.agent.protocol.v1.PushResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives a plugin upload: first its reference, then its bytes.
 *
 * <p>A failed upload is read to its end before the error is sent. grpc-okhttp never returns data
 * for a closed stream to the connection's flow-control window, so after 64 KiB nothing more could
 * be sent on that connection, not even a document.
 */
final class PushStream implements StreamObserver<PushRequest> {
  private static final Logger LOG = LoggerFactory.getLogger(PushStream.class);

  private final PluginStore store;
  private final StreamObserver<PushResponse> observer;
  private @Nullable PluginUpload upload;
  private @Nullable Exception failure;

  PushStream(PluginStore store, StreamObserver<PushResponse> observer) {
    this.store = store;
    this.observer = observer;
  }

  @Override
  public void onNext(PushRequest request) {
    if (failure != null) {
      return;
    }
    try {
      handle(request);
    } catch (IOException | RuntimeException e) {
      failure = e;
      close();
    }
  }

  private void handle(PushRequest request) throws IOException {
    PluginUpload current = upload;
    switch (request.getPartCase()) {
      case REF -> {
        if (current != null) {
          throw new IllegalArgumentException("received a second plugin reference");
        }
        upload = store.receive(AgentReports.key(request.getRef()));
      }
      case CHUNK -> {
        if (current == null) {
          throw new IllegalArgumentException("received a chunk before the plugin reference");
        }
        for (var buffer : request.getChunk().asReadOnlyByteBufferList()) {
          current.write(buffer);
        }
      }
      case PART_NOT_SET ->
          throw new IllegalArgumentException("the message has neither a reference nor a chunk");
    }
  }

  @Override
  public void onCompleted() {
    if (failure == null) {
      complete();
    }
    if (failure != null) {
      observer.onError(GrpcErrors.of(failure));
      return;
    }
    observer.onNext(PushResponse.getDefaultInstance());
    observer.onCompleted();
  }

  @Override
  public void onError(Throwable reason) {
    LOG.info("a plugin upload was aborted: {}", reason.getMessage());
    close();
  }

  private void complete() {
    PluginUpload current = upload;
    try {
      if (current == null) {
        throw new IllegalArgumentException("nothing was pushed");
      }
      current.complete();
    } catch (IOException | RuntimeException e) {
      failure = e;
    }
    close();
  }

  /** Discards an incomplete upload. */
  void close() {
    if (upload != null) {
      upload.close();
      upload = null;
    }
  }
}
