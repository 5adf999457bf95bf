#pragma once
// A topic at a glance: its messages over time, their formats and sizes, and the values of each field.

#include "models/search/profiler.h"
#include "ui/shell/page.h"

namespace models::changes {
class ChangeService;
}
namespace models::masking {
class ClusterMasks;
}
namespace ui::widgets {
class Card;
class PlainTableView;
class StateStack;
} // namespace ui::widgets

namespace ui::messages {

class SearchHistogram;
class ValueGrid;

class ProfilePage : public shell::Page {
    Q_OBJECT
public:
    /// `masks` is null if the cluster can have no masking rules.
    ProfilePage(shell::PageContext& context, models::changes::ChangeService* changes,
                models::masking::ClusterMasks* masks, QWidget* parent);
    ~ProfilePage() override;

    /// The view's "field" is the path of the field whose values are shown.
    void open(const shell::Location& place) override;
    [[nodiscard]] shell::Location location() const override { return m_place; }
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] models::Certainty certainty() const override;
    [[nodiscard]] shell::Pill banner() const override;
    [[nodiscard]] QWidget* firstFocus() override;

private:
    QWidget* makeContent();
    void read(bool everything);
    void showProfile(const models::Result<models::search::Profile>& profile);
    void showValues(const QString& field);
    void findValue(const QString& json);

    models::changes::ChangeService* m_changes;
    shell::Location m_place;
    widgets::StateStack* m_stack = nullptr;
    widgets::Card* m_timeCard = nullptr;
    widgets::Card* m_valueCard = nullptr;
    SearchHistogram* m_times = nullptr;
    widgets::PlainTableView* m_fields = nullptr;
    ValueGrid* m_values = nullptr;
    widgets::PlainTableView* m_shape = nullptr;
    shell::Action* m_refresh = nullptr;
    shell::Action* m_readAll = nullptr;
    shell::Action* m_stop = nullptr;
    std::shared_ptr<models::search::Profiler> m_running;
    models::search::Profile m_profile;
    bool m_isOutdated = true; ///< It reads as soon as it is visible and its cluster is connected.
};

} // namespace ui::messages
