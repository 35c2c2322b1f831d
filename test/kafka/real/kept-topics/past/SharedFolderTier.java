import java.io.*;
import java.nio.file.*;
import java.util.*;
import org.apache.kafka.server.log.remote.storage.*;

/** Tiered storage in a folder that all brokers of a test share. Each segment is a set of files with its id as their name. */
public class SharedFolderTier implements RemoteStorageManager {
  static final String MESSAGES = "MESSAGES";
  Path folder;

  public void configure(Map<String, ?> configs) {
    folder = Path.of(configs.get("folder").toString());
  }

  Path fileOf(RemoteLogSegmentMetadata segment, Object part) {
    return folder.resolve(segment.remoteLogSegmentId().id() + "." + part);
  }

  public Optional<RemoteLogSegmentMetadata.CustomMetadata> copyLogSegmentData(RemoteLogSegmentMetadata segment, LogSegmentData data)
      throws RemoteStorageException {
    var parts = new HashMap<Object, Path>(Map.of(MESSAGES, data.logSegment(), IndexType.OFFSET, data.offsetIndex(),
        IndexType.TIMESTAMP, data.timeIndex(), IndexType.PRODUCER_SNAPSHOT, data.producerSnapshotIndex()));
    data.transactionIndex().ifPresent(path -> parts.put(IndexType.TRANSACTION, path));
    var epochs = new byte[data.leaderEpochIndex().remaining()];
    data.leaderEpochIndex().duplicate().get(epochs);
    try {
      for (var part : parts.entrySet()) Files.write(fileOf(segment, part.getKey()), Files.readAllBytes(part.getValue()));
      Files.write(fileOf(segment, IndexType.LEADER_EPOCH), epochs);
    } catch (IOException failure) {
      throw new RemoteStorageException(failure);
    }
    return Optional.empty();
  }

  public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int from) throws RemoteStorageException {
    return fetchLogSegment(segment, from, segment.segmentSizeInBytes() - 1);
  }

  public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int from, int last) throws RemoteStorageException {
    return new ByteArrayInputStream(read(fileOf(segment, MESSAGES)), from, last + 1 - from);
  }

  public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) throws RemoteStorageException {
    return new ByteArrayInputStream(read(fileOf(segment, type)));
  }

  static byte[] read(Path file) throws RemoteStorageException {
    try {
      return Files.readAllBytes(file);
    } catch (NoSuchFileException failure) {
      throw new RemoteResourceNotFoundException(failure);
    } catch (IOException failure) {
      throw new RemoteStorageException(failure);
    }
  }

  public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) throws RemoteStorageException {
    try (var files = Files.newDirectoryStream(folder, fileOf(segment, "*").getFileName().toString())) {
      for (Path file : files) Files.deleteIfExists(file);
    } catch (IOException failure) {
      throw new RemoteStorageException(failure);
    }
  }

  public void close() {}
}
