#pragma once
// The form with which the user signs in to a provider. It starts with the sign-in that was remembered, or else with
// what the provider's own tools would take from the environment.

#include "models/discovery/finder.h"
#include "models/secrets/secret_service.h"

#include <QWidget>

class QCheckBox;
class QComboBox;

namespace ui::widgets {
class PlainLabel;
}

namespace ui::connections {

class FieldRows;
class StopSignal;

class SignInForm : public QWidget {
    Q_OBJECT
public:
    /// `secrets` outlives the form. With `renewed`, the settings of a connection whose login is to be replaced, the
    /// form starts with those that are not secret, and with nothing else.
    SignInForm(models::discovery::Provider provider, models::secrets::SecretService* secrets, QWidget* parent,
               const std::optional<models::discovery::Values>& renewed = {});

    /// Returns nothing if a value is missing or wrong, and then shows why.
    std::optional<models::client::ClientConfig> signIn();
    void showProblem(const QString& text);
    /// Call it when the provider has accepted signIn(). It saves the sign-in if the user wants that.
    void accept();

    /// The owner under which the keychain or the vault keeps the sign-in.
    static QString ownerOf(models::discovery::Provider provider);

signals:
    void rowsChanged();
    void notRemembered(const QString& problem);

private:
    void showMethod();
    void startWith(const models::discovery::Values& values, int method);
    void startFromEnvironment();
    void takeRemembered(const models::Result<models::discovery::Values>& remembered, bool fills);
    void forget();

    const models::discovery::ProviderForm& m_description;
    models::secrets::SecretService* m_secrets;
    std::optional<models::secrets::SecretStorage> m_storage; ///< Where a sign-in can be remembered now.
    models::discovery::Values m_values;                      ///< It also has those of the methods that are not shown.
    models::discovery::Values m_submitted;
    QComboBox* m_method;
    FieldRows* m_rows;
    QCheckBox* m_remember;
    QWidget* m_forget;
    widgets::PlainLabel* m_origin;
    widgets::PlainLabel* m_problem;
    int m_shownMethod = 0;
    bool m_isEdited = false;
};

/// Opens a finder for one call on a worker. The signal cancels it.
models::Result<std::shared_ptr<models::discovery::Finder>> openFinder(const models::client::ClientConfig& signIn,
                                                                      StopSignal& stop);

} // namespace ui::connections
