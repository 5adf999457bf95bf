#pragma once
// Where a bucket is, from its address, the environment and the AWS profile, in that order. It asks no service.

#include "models/tokens/aws_credentials.h"

namespace models::backup {

struct BucketSettings {
    QString bucket;
    QString profile;  ///< It is empty unless the address names one.
    QString endpoint; ///< It is empty for Amazon's own service.
    QString region;
    QString addressingStyle;     ///< "path", "virtual", or anything else for the service's usual one.
    QByteArray authorities = {}; ///< Certificates in PEM, which are trusted in addition to the system's.

    /// The bucket's URL, without a final slash.
    [[nodiscard]] QString url() const;
};

/// `address` is what placeName() has returned. A setting that cannot be used is an error, so that nothing goes to
/// Amazon that was meant for another service.
Result<BucketSettings> bucketSettings(const QString& address, const tokens::AwsEnvironment& environment);

/// Whether this name can be a part of a host's name.
bool isRegion(const QString& name);

} // namespace models::backup
