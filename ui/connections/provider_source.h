#pragma once
// Finds clusters at a managed service: the user signs in, and chooses how Samsa logs in to the cluster.

#include "ui/connections/cluster_source.h"

class QComboBox;
class QFormLayout;

namespace models::secrets {
class SecretService;
}

namespace ui::widgets {
class PlainLabel;
}

namespace ui::connections {

class FieldRows;
class SignInForm;

class ProviderSource : public ClusterSource {
    Q_OBJECT
public:
    ProviderSource(models::discovery::Provider provider, models::secrets::SecretService* secrets, QWidget* parent);

    [[nodiscard]] QWidget* searchForm() const override;
    [[nodiscard]] QWidget* choiceForm() const override { return m_choices; }
    [[nodiscard]] QString placeText() const override;
    [[nodiscard]] bool canSearch() const override { return true; }
    bool search() override;
    void select(int row) override;
    [[nodiscard]] bool canConnect() const override { return !m_logins.isEmpty(); }
    void makeConnection() override;

private:
    [[nodiscard]] ClusterListing listingOf(const models::discovery::ClusterList& list) const;
    void takeLogins(const models::Result<QList<models::discovery::KafkaLogin>>& logins);
    void showLogin();

    const models::discovery::Provider m_provider;
    SignInForm* m_signInForm;
    QWidget* m_choices;
    QFormLayout* m_form;
    QComboBox* m_login;
    FieldRows* m_loginFields;
    widgets::PlainLabel* m_note;
    QWidget* m_retry;
    models::client::ClientConfig m_signIn;
    QList<models::discovery::FoundCluster> m_clusters;
    QList<models::discovery::KafkaLogin> m_logins;
    int m_row = -1;
};

} // namespace ui::connections
