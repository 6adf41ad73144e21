package io.metastore.s3;

import java.time.Duration;
import java.util.Optional;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.S3Configuration;

/** Creates the client of the SDK. */
final class StoreClients {
    private StoreClients() {}

    static S3Client client(StoreSettings settings, Duration stallMax) {
        Region region = region(settings);
        if (configuredRegion().isEmpty()) {
            // The SDK creates the client for roles itself. Without a region, that client would
            // ask the machine for one, and then go to AWS despite AWS_ENDPOINT_URL_STS.
            System.setProperty(SdkSystemSetting.AWS_REGION.property(), region.id());
        }
        System.setProperty(
                SdkSystemSetting.SYNC_HTTP_SERVICE_IMPL.property(),
                StoreHttpClient.Service.class.getName());
        S3ClientBuilder builder =
                S3Client.builder()
                        .httpClientBuilder(new StoreHttpClient.Factory(stallMax))
                        .region(region)
                        .credentialsProvider(ConfiguredCredentials.find())
                        .forcePathStyle(settings.isPathStyle())
                        // Sign each part as a whole, because not all stores support signed chunks.
                        .serviceConfiguration(
                                S3Configuration.builder().chunkedEncodingEnabled(false).build())
                        // Parts have an MD5 checksum instead, which all stores support.
                        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
        if (settings.endpoint() == null) {
            builder.crossRegionAccessEnabled(true);
        } else {
            builder.endpointOverride(settings.endpoint());
        }
        return builder.build();
    }

    /**
     * Returns the region. Other stores than AWS rarely need one, and AWS reports the right one for
     * a bucket.
     */
    private static Region region(StoreSettings settings) {
        return settings.region() != null
                ? Region.of(settings.region())
                : configuredRegion().orElse(Region.US_EAST_1);
    }

    private static Optional<Region> configuredRegion() {
        try {
            return Optional.of(
                    new AwsRegionProviderChain(
                                    new SystemSettingsRegionProvider(),
                                    new AwsProfileRegionProvider())
                            .getRegion());
        } catch (SdkClientException nothingNamesOne) {
            return Optional.empty();
        }
    }
}
