#pragma once
// The limits of a provider's plan with their use, and the consumer groups that a shared plan has.

#include "ui/changes/polled_page.h"

namespace ui::provider {

class LimitsPage : public changes::PolledPage {
    Q_OBJECT
public:
    LimitsPage(shell::PageContext& context, models::session::ClusterSession* session,
               models::changes::ChangeService* changes, QWidget* parent);

    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QWidget* firstFocus() override { return m_limits; }

private:
    void showAnswer(const models::operations::Answer& answer) override;
    void updateActions() override;
    void deleteGroups();

    widgets::PlainTableView* m_limits;
    widgets::PlainTableView* m_groups;
    QWidget* m_groupsCard;
    shell::Action* m_create;
    shell::Action* m_delete;
    QStringList m_notes;
    bool m_hasGroups = false;
};

} // namespace ui::provider
