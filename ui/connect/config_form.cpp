#include "ui/connect/config_form.h"

#include "models/base/names.h"
#include "models/connect/secret_masking.h"
#include "ui/connect/setting_field.h"
#include "ui/widgets/label.h"

#include <QBoxLayout>

namespace ui::connect {

using namespace models::connect;

ConfigForm::ConfigForm(QWidget* anchor, QWidget* parent)
    : QScrollArea(parent)
    , m_anchor(anchor) {
    auto* content = new QWidget(this);
    m_layout = new QVBoxLayout(content);
    m_layout->setContentsMargins(theme::kPad, theme::kGap, theme::kPad, theme::kPad);
    m_layout->setSpacing(12);
    m_layout->addStretch(1);
    setAccessibleName(tr("Settings"));
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setWidgetResizable(true);
    setWidget(content);
    viewport()->setAutoFillBackground(false);
    content->setAutoFillBackground(false);
}

void ConfigForm::clear() {
    for (auto* field : std::as_const(m_fields)) {
        field->disconnect(this);
        field->deleteLater();
    }
    arrange({});
    m_fields.clear();
    m_used.clear();
}

void ConfigForm::setScope(const QString& filter, bool showsAll) {
    m_filter = filter.trimmed();
    m_showsAll = showsAll;
}

bool ConfigForm::isWanted(const Setting& setting, bool hasValue) const {
    if (setting.name == kClassSetting) // The editor has a box of plugins for it.
        return false;
    if (!setting.errors.isEmpty())
        return true;
    if (!m_filter.isEmpty())
        return setting.name.contains(m_filter, Qt::CaseInsensitive) ||
               setting.displayName.contains(m_filter, Qt::CaseInsensitive);
    return hasValue || m_used.contains(setting.name) ||
           (setting.visible && (m_showsAll || setting.required || setting.importance == u"HIGH"));
}

QList<ConfigForm::Section> ConfigForm::sectionsOf(const ConnectorDraft& draft, const Validation& validation) const {
    auto settings = validation.settings;
    QSet<QString> defined;
    for (const auto& setting : settings)
        defined.insert(setting.name);
    for (const auto& name : QStringList{kNameSetting} + draft.config.keys() + draft.withheld) {
        if (defined.contains(name))
            continue;
        defined.insert(name);
        settings.append({.name = name, .required = name == kNameSetting, .secret = models::namesSecret(name)});
    }

    QList<Section> sections{{tr("Required")}, {tr("Not known to this plugin")}};
    for (const auto& group : validation.groups)
        if (!group.isEmpty())
            sections.append({group});
    for (auto& setting : settings) {
        setting.secret = setting.secret || draft.passwords.contains(setting.name);
        const bool isName = setting.name == kNameSetting;
        if (!isWanted(setting, draft.config.contains(setting.name) || draft.withheld.contains(setting.name)) ||
            (isName && !draft.existing.isEmpty()))
            continue;
        // A sink needs `topics` or `topics.regex`, so Connect calls neither required.
        const bool isRequired =
            isName || setting.name == u"topics" || (setting.required && setting.defaultValue.isEmpty());
        const QString title = isRequired                                  ? sections[0].title
                              : validation.unknown.contains(setting.name) ? sections[1].title
                              : setting.group.isEmpty()                   ? tr("Other settings")
                                                                          : setting.group;
        if (std::ranges::count(sections, title, &Section::title) == 0)
            sections.append({title});
        auto& section = *std::ranges::find(sections, title, &Section::title);
        section.settings.insert(isName ? 0 : section.settings.size(), setting);
    }
    sections.removeIf([](const Section& section) { return section.settings.isEmpty(); });
    return sections;
}

void ConfigForm::showDraft(const ConnectorDraft& draft, const Validation& validation) {
    const Config shown = draft.shownConfig();
    QList<QWidget*> rows;
    for (const auto& section : sectionsOf(draft, validation)) {
        rows.append(headingFor(section.title));
        for (const auto& setting : section.settings) {
            const QString& name = setting.name;
            QString warning;
            if (draft.withheld.contains(name))
                warning = tr("Enter this value again. Secrets are not saved in drafts.");
            else if (!validation.unknown.value(name).isEmpty())
                warning = tr("The plugin does not define this setting. Did you mean %1?").arg(validation.unknown[name]);
            else if (validation.unknown.contains(name))
                warning = tr("The plugin does not define this setting, so it may have no effect.");
            auto* field = fieldFor(setting);
            field->setSetting(setting, warning);
            field->setValue((setting.secret ? draft.config : shown).value(name));
            if (shown.contains(name) || !setting.errors.isEmpty())
                m_used.insert(name);
            rows.append(field);
        }
    }
    if (rows.isEmpty())
        rows.append(headingFor(tr("No setting matches.")));
    arrange(rows);
}

SettingField* ConfigForm::fieldFor(const Setting& setting) {
    const bool hasChoices = !SettingField::choicesOf(setting).isEmpty();
    SettingField*& field = m_fields[setting.name];
    if (field != nullptr && (field->hasChoices() == hasChoices || field->input()->hasFocus()))
        return field;
    if (field != nullptr)
        field->deleteLater();
    field = new SettingField(setting.name, hasChoices, widget());
    connect(field, &SettingField::edited, this,
            [this, name = setting.name](const QString& value) { emit edited(name, value); });
    connect(
        field, &SettingField::committed, this, [this, name = setting.name] { emit committed(name); },
        Qt::QueuedConnection); // A field also commits when arrange() hides it.
    return field;
}

QWidget* ConfigForm::headingFor(const QString& title) {
    widgets::PlainLabel*& heading = m_headings[title];
    if (heading == nullptr) {
        heading =
            (new widgets::PlainLabel(title, widget(), theme::Face::SmallStrong, theme::Ink::Secondary))->shrinkable();
        heading->setAlignment(Qt::AlignBottom);
        heading->setMinimumHeight(heading->sizeHint().height() + theme::kGap);
    }
    return heading;
}

void ConfigForm::arrange(const QList<QWidget*>& rows) {
    if (rows == m_rows)
        return;
    m_layout->setEnabled(false); // Each row that is shown would lay out all the others again.
    for (auto* row : std::exchange(m_rows, rows)) {
        m_layout->removeWidget(row);
        if (!rows.contains(row))
            row->hide();
    }
    QWidget* previous = m_anchor;
    for (auto* row : rows) {
        m_layout->insertWidget(m_layout->count() - 1, row);
        row->show();
        const auto* field = qobject_cast<SettingField*>(row);
        if (field == nullptr)
            continue;
        setTabOrder(previous, field->input());
        previous = field->input();
    }
    m_layout->setEnabled(true);
    m_layout->invalidate();
}

void ConfigForm::focusSetting(const QString& name) {
    if (auto* field = m_fields.value(name); m_rows.contains(field)) {
        field->input()->setFocus();
        QMetaObject::invokeMethod(field, [this, field] { ensureWidgetVisible(field); }, Qt::QueuedConnection);
    }
}

} // namespace ui::connect
