#include "tests/app/operations/prepare_applications.h"

namespace tests {

bool prepareApplications(const QString& operationId, const std::function<void(const QString&)>& must) {
    if (operationId != u"application describe" && operationId != u"application reset")
        return false;
    must(QStringLiteral("topic create shop-KSTREAM-AGGREGATE-STATE-STORE-0000000001-changelog"));
    must(QStringLiteral("group reset shop --topic orders --to-latest"));
    return true;
}

} // namespace tests
