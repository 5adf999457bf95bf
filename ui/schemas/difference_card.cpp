#include "models/registry/schema_diff.h"
#include "ui/schemas/changes_view.h"
#include "ui/schemas/subject_cards.h"
#include "ui/schemas/version_view.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"

#include <QRegularExpression>

namespace ui::schemas {

using models::registry::ParsedSchemaPointer;
using namespace Qt::StringLiterals;

namespace {

/// Whether a condition can name the field by its path, which it cannot within a list, a map or a union of records.
bool isPlainPath(const QString& path, models::serdes::TypeRef type) {
    static const QRegularExpression identifier(u"^[A-Za-z_]\\w*$"_s);
    for (const auto& step : path.split(u'.')) {
        auto records = type.alternatives();
        records.removeIf([](const auto& each) { return each->fields.isEmpty(); });
        if (records.size() != 1 || !step.contains(identifier))
            return false;
        const auto& fields = records.first()->fields;
        const auto field = std::ranges::find(fields, step, &models::serdes::TreeField::name);
        if (field == fields.end())
            return false;
        type = type.at(field->type);
    }
    return true;
}

} // namespace

DifferenceCard::DifferenceCard(QWidget* parent)
    : Card(tr("Difference"), {}, parent)
    , m_view(new widgets::SegmentedChoice({tr("Changes"), tr("Source")}, this))
    , m_changes(new ChangesView(this))
    , m_sources(new VersionView(this))
    , m_find(widgets::localAction(this, tr("Find messages"), [this] { emit searchRequested(m_condition); }))
    , m_footer(new QWidget(this)) {
    m_view->setAccessibleName(tr("View of the difference"));
    head()->addWidget(m_view);
    m_sources->setContentsMargins(13, 0, 13, theme::kGap);
    m_sources->setMinimumHeight(theme::scaled(this, 300));
    fill(m_changes);
    fill(m_sources);
    auto* footer = new QHBoxLayout(m_footer);
    footer->setContentsMargins(13, 0, 13, theme::kGap);
    footer->addStretch(1);
    footer->addWidget(new widgets::Button(m_find, theme::ButtonKind::Normal, m_footer));
    body()->addWidget(m_footer);
    connect(m_view, &widgets::SegmentedChoice::chosen, this, &DifferenceCard::showView);
}

void DifferenceCard::showRemark(const QString& text) {
    m_pair = {};
    m_condition.clear();
    setTitle(tr("Difference"));
    m_changes->showRemark(text);
    showView();
}

void DifferenceCard::showDifference(const ParsedSchemaPointer& earlier, const ParsedSchemaPointer& later,
                                    const std::optional<models::registry::SchemaChanges>& changes, const QString& level,
                                    const QString& topic) {
    m_pair = {earlier, later};
    m_condition.clear();
    setTitle(tr("From version %1 to %2").arg(earlier->version.version).arg(later->version.version));
    if (!changes) {
        const auto& broken = earlier->tree ? later : earlier;
        m_changes->showRemark(tr("Samsa cannot tell which readers this breaks, because it cannot parse version %1: %2")
                                  .arg(QString::number(broken->version.version), broken->problem));
        return showView();
    }
    m_changes->showChanges(*changes, earlier->version.version, later->version.version, level, false);
    const QString part = later->version.subject.endsWith(u"-key") ? u"key"_s : u"value"_s;
    for (const auto& change : changes->changes) {
        const bool harms =
            !change.newSymbols.isEmpty() && change.oldReaders.outcome != models::registry::Outcome::Reads;
        if (!harms || topic.isEmpty() || !isPlainPath(change.path, {later->tree.get(), later->tree->root}))
            continue;
        constexpr qsizetype kSymbolInButtonMax = 24;
        const QString symbol = change.newSymbols.first();
        m_condition = u"%1.%2 == \"%3\""_s.arg(part, change.path, symbol);
        m_find->setText(tr("Find messages with %1").arg(symbol.left(kSymbolInButtonMax)));
        break;
    }
    showView();
}

void DifferenceCard::showView() {
    const auto& [earlier, later] = m_pair;
    const bool showsSources = later && m_view->current() == 1;
    m_view->setVisible(later != nullptr);
    m_changes->setVisible(!showsSources);
    m_sources->setVisible(showsSources);
    m_footer->setVisible(!showsSources && !m_condition.isEmpty());
    if (!showsSources || std::exchange(m_pairInSources, m_pair) == m_pair)
        return;
    const auto titleOf = [](const ParsedSchemaPointer& parsed) {
        return tr("Version %1 · ID %2").arg(parsed->version.version).arg(parsed->version.id);
    };
    m_sources->setType(later->version.schema.type);
    m_sources->compare(titleOf(earlier), readable(earlier->version.schema), titleOf(later),
                       readable(later->version.schema));
}

} // namespace ui::schemas
