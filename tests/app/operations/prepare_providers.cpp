#include "tests/app/operations/prepare_providers.h"

#include "tests/support/command.h"
#include "tests/support/fake_providers.h"

#include <QTest>

namespace tests {

bool prepareProviderAccount(const QString& operation) {
    using namespace Qt::StringLiterals;
    if (!operation.startsWith(u"provider "))
        return false;
    static FakeProvider aiven(FakeProvider::Provider::Aiven);
    qputenv("AIVEN_WEB_URL", aiven.url().toUtf8());
    qputenv("AIVEN_AUTH_TOKEN", FakeProvider::kToken.data());
    if (operation != u"provider sign-in")
        return operation == u"provider connect";
    const auto saved = samsa(u"provider connect aiven orders --name managed --yes"_s.split(u' '));
    if (saved.code != 0)
        QTest::qFail(saved.err.constData(), __FILE__, __LINE__);
    return true;
}

} // namespace tests
