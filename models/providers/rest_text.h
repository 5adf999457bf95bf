#pragma once
// tr() for the free functions of the REST layer.

#include <QCoreApplication>

namespace models::providers {

struct RestText {
    Q_DECLARE_TR_FUNCTIONS(ProviderApi)
};

} // namespace models::providers
