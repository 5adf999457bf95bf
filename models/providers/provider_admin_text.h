#pragma once
// tr() for the changes that go through a provider.

#include <QCoreApplication>

namespace models::providers {

struct AdminText {
    Q_DECLARE_TR_FUNCTIONS(ProviderAdmin)
};

} // namespace models::providers
