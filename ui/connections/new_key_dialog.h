#pragma once
// The last questions about a connection whose API key does not exist yet. Such a connection cannot be tested in
// ConnectionDialog, because the key is created by the change that saves it.

#include "models/discovery/finder.h"
#include "ui/widgets/dialog.h"

class QComboBox;
class QLineEdit;

namespace models::secrets {
class SecretService;
}

namespace ui::connections {

class NewKeyDialog : public widgets::Dialog {
    Q_OBJECT
public:
    /// `secrets` outlives the dialog.
    NewKeyDialog(const models::discovery::FoundConnection& found, models::secrets::SecretService* secrets,
                 QWidget* parent);
    void showProblem(const models::Error& error);

signals:
    /// The dialog stays open. If the key goes to the vault, that is unlocked.
    void requested(const models::discovery::FoundConnection& connection);

private:
    void submit();

    models::discovery::FoundConnection m_found;
    models::secrets::SecretService* m_secrets;
    QLineEdit* m_name;
    QComboBox* m_access;
    QComboBox* m_storage;
    widgets::PlainLabel* m_problem;
};

} // namespace ui::connections
