#pragma once
// The row of a connection's form that names its provider. The user can sign in again there, for example when the token
// has expired, or stop using the provider's API.

#include "models/discovery/sign_in.h"

#include <QWidget>

namespace models::secrets {
class SecretService;
}

namespace ui::widgets {
class PlainLabel;
}

namespace ui::connections {

class ProviderRow : public QWidget {
    Q_OBJECT
public:
    /// `secrets` outlives the row. If it is null, nobody can sign in.
    ProviderRow(models::secrets::SecretService* secrets, QWidget* parent);

    /// The provider.* settings, including the secrets that are in memory. There are none without a provider.
    [[nodiscard]] const models::discovery::Values& settings() const { return m_settings; }
    void setSettings(const models::discovery::Values& settings);
    /// Whether changes to the cluster can go through this provider's API.
    [[nodiscard]] bool usesApi() const;
    /// "Aiven: shop, orders"
    [[nodiscard]] QString text() const;

signals:
    /// The user has signed in again or removed the provider, so its saved secrets no longer count.
    void replaced();

private:
    [[nodiscard]] std::optional<models::discovery::Provider> provider() const;
    void signInAgain();

    models::secrets::SecretService* m_secrets;
    models::discovery::Values m_settings;
    widgets::PlainLabel* m_text;
    QWidget* m_signIn;
};

} // namespace ui::connections
