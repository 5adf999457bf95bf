#pragma once
// Gives access as a sentence: "Let alice read orders as the group reports". Below the sentence it shows the ACLs that
// are missing and whether the client can then do its whole job. It ends with the client's settings.

#include "models/access/effects.h"
#include "models/access/grant_review.h"
#include "ui/changes/change_flow.h"
#include "ui/widgets/dialog.h"

class QCheckBox;
class QComboBox;
class QLineEdit;
class QTimer;

namespace ui::access {

class GrantDialog : public widgets::Dialog {
    Q_OBJECT
public:
    /// The sentence begins with the user, the topic and the verb of `start`. `flow` belongs to `page`.
    GrantDialog(const models::access::GrantRequest& start, const models::access::KnownNames& known,
                changes::ChangeFlow* flow, shell::PageContext& context, QWidget* page);

signals:
    void singleAclsRequested(const models::access::GrantRequest& request);

private:
    enum Verb { Read, Write, Both };
    void makeSentence(const models::access::GrantRequest& start, const models::access::KnownNames& known);
    [[nodiscard]] models::access::GrantRequest request() const;
    void edited();
    void askCluster();
    void takeReview(const models::Result<models::access::GrantReview>& review);
    void showPreview(QWidget* preview);
    /// Checks the sentence once more, because the cluster may have changed since the preview.
    void submit();
    /// The plan is skipped only if the user has seen all of it in the preview.
    void carryOut(bool wasPreviewed);

    changes::ChangeFlow* m_flow;
    shell::PageContext& m_context;
    QWidget* m_page;
    QComboBox* m_user = nullptr;
    QComboBox* m_verb = nullptr;
    QComboBox* m_topic = nullptr;
    QComboBox* m_group = nullptr;
    QLineEdit* m_transactionalId = nullptr;
    QCheckBox* m_createsLogin;
    QWidget* m_preview = nullptr;
    QTimer* m_typingPause;
    QAction* m_submit = nullptr;
    std::optional<models::access::GrantReview> m_review; ///< It is empty until the sentence as it stands was checked.
    bool m_submitsWhenChecked = false;
};

} // namespace ui::access
