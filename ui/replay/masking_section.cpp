#include "ui/replay/masking_section.h"

#include "models/base/format.h"
#include "ui/masking/show_originals.h"
#include "ui/sending/form_parts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"

#include <QBoxLayout>
#include <QLineEdit>

namespace ui::replay {

using namespace Qt::StringLiterals;
using models::masking::Method;

namespace {

void addMethods(QComboBox* box) {
    for (const auto each : {Method::Pseudonym, Method::LastFour, Method::Hide, Method::Remove})
        box->addItem(models::masking::toTitle(each), models::masking::toId(each));
}

} // namespace

MaskingSection::MaskingSection(QWidget* parent)
    : QWidget(parent)
    , m_title(sending::wrappedLabel({}, this))
    , m_rows(new QVBoxLayout)
    , m_suggestion(new QWidget(this)) {
    const auto button = [](QAction* action, theme::ButtonKind kind, QWidget* owner) {
        return (new widgets::Button(action, kind, owner))->small();
    };
    m_next = widgets::localAction(this, tr("Next message"), [this] {
        ++m_example;
        showExample();
    });
    m_originals = widgets::localAction(this, tr("Show originals"), [this] { toggleOriginals(); });
    auto* add = widgets::localAction(this, tr("Mask a field"), [this] {
        addLine({}, Method::Pseudonym, false);
        showExample();
        m_lines.last().field->setFocus();
    });
    m_title->setMinimumHeight(theme::kFieldHeight);
    auto* top = new widgets::FlowLayout(theme::kGap);
    setFocusProxy(button(add, theme::ButtonKind::Normal, this));
    top->addWidget(focusProxy());
    top->addWidget(button(m_next, theme::ButtonKind::Quiet, this));
    top->addWidget(button(m_originals, theme::ButtonKind::Quiet, this));

    m_suggestionText = sending::wrappedLabel({}, m_suggestion, theme::Face::Text, theme::Ink::Primary);
    auto* leave = widgets::localAction(this, tr("Leave it"), [this] {
        m_declined << m_suggestions.first().rule.field;
        showSuggestion();
    });
    auto* accept = widgets::localAction(this, tr("Mask it"), [this] {
        const auto rule = m_suggestions.first().rule;
        addLine(rule.field, rule.method, false);
        showExample();
        showSuggestion();
        emit edited();
    });
    auto* suggestion = sending::controlRow();
    m_suggestion->setLayout(suggestion);
    suggestion->addWidget(sending::iconMark(u"warning"_s, theme::Ink::Warn, m_suggestion));
    suggestion->addWidget(m_suggestionText, 1);
    suggestion->addWidget(button(leave, theme::ButtonKind::Quiet, m_suggestion));
    suggestion->addWidget(button(accept, theme::ButtonKind::Normal, m_suggestion));

    m_rows->setSpacing(theme::kGap);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(theme::kGap);
    column->addWidget(m_title);
    column->addLayout(m_rows);
    column->addWidget(m_suggestion);
    column->addLayout(top);
    showPlanned({});
}

void MaskingSection::addLine(const QString& field, Method method, bool ofSource) {
    auto* row = new QWidget(this);
    const Line line{row,
                    new QLineEdit(field, row),
                    new QComboBox(row),
                    new widgets::PlainLabel({}, row, theme::Face::Mono, theme::Ink::Secondary),
                    new widgets::PlainLabel({}, row, theme::Face::Mono),
                    ofSource};
    line.field->setAccessibleName(tr("Field to mask"));
    line.field->setPlaceholderText(u"value.customer.email"_s);
    line.field->setReadOnly(ofSource);
    line.field->setCursorPosition(0);
    widgets::setMono(line.field);
    sending::offerNames(line.field, m_fields);
    line.method->setAccessibleName(tr("Masking rule"));
    addMethods(line.method);
    line.method->setCurrentIndex(line.method->findData(models::masking::toId(method)));
    line.method->setEnabled(!ofSource);
    QWidget* end = nullptr;
    if (ofSource) {
        end = sending::iconMark(u"lock"_s, theme::Ink::Secondary, row);
        row->setToolTip(tr("This is a rule of the source. A copy cannot change it."));
    } else {
        auto* remove = widgets::localAction(row, tr("Do not mask this field"), [this, row] {
            removeLines([row](const Line& each) { return each.row == row; });
            showExample();
            emit edited();
        });
        end = (new widgets::Button(remove, u"×"_s, theme::ButtonKind::Quiet, row))->small();
        end->setAccessibleName(remove->text());
    }
    end->setFixedWidth(theme::kFieldHeight);
    auto* rule = sending::controlRow();
    rule->addWidget(line.field, 1);
    rule->addWidget(line.method);
    rule->addWidget(end);
    // The example has a line of its own, so that the field's name keeps the width.
    auto* example = sending::controlRow();
    example->setContentsMargins(theme::kGap, 0, 0, 0);
    for (const auto& [title, value] : {std::pair(tr("Before"), line.before), std::pair(tr("After"), line.after)}) {
        example->addWidget(new widgets::PlainLabel(title, row, theme::Face::Small, theme::Ink::Secondary));
        value->shrinkable()->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        example->addWidget(value, value == line.after ? 3 : 2);
    }
    auto* both = new QVBoxLayout(row);
    both->setContentsMargins({});
    both->setSpacing(2);
    both->addLayout(rule);
    both->addLayout(example);
    const auto changed = [this, line] {
        line.before->setText({}); // They showed another rule.
        line.after->setText({});
        emit edited();
    };
    connect(line.field, &QLineEdit::textChanged, this, changed);
    connect(line.method, &QComboBox::currentIndexChanged, this, changed);
    const qsizetype at = ofSource ? std::ranges::count_if(m_lines, &Line::ofSource) : m_lines.size();
    m_lines.insert(at, line);
    sending::tabBefore(row, focusProxy());
    m_rows->insertWidget(static_cast<int>(at), row);
}

void MaskingSection::removeLines(const std::function<bool(const Line&)>& which) {
    for (const auto& line : std::as_const(m_lines))
        if (which(line)) {
            m_rows->removeWidget(line.row);
            line.row->hide();
            line.row->deleteLater();
        }
    m_lines.removeIf(which);
}

QStringList MaskingSection::masks() const {
    QStringList all;
    for (const auto& line : m_lines)
        if (const QString field = line.field->text().trimmed(); !line.ofSource && !field.isEmpty())
            all << field + u'=' + line.method->currentData().toString();
    return all;
}

void MaskingSection::load(const QStringList& masks) {
    removeLines([](const Line& line) { return !line.ofSource; });
    for (const auto& text : masks) {
        const auto rule = models::masking::parseRule(u"*"_s, text);
        addLine(rule ? rule->field : text.left(text.lastIndexOf(u'=')), rule ? rule->method : Method::Pseudonym, false);
    }
    m_declined.clear();
    m_revealed.clear();
    m_example = 0;
    showPlanned({});
}

void MaskingSection::setSource(models::masking::ClusterMasks* masks, const QList<models::masking::Rule>& rules) {
    m_masks = masks;
    if (std::exchange(m_sourceRules, rules) == rules)
        return;
    removeLines([](const Line& line) { return line.ofSource; });
    for (const auto& rule : rules)
        addLine(rule.field, rule.method, true);
    showExample();
}

void MaskingSection::setFields(const QStringList& fields) {
    m_fields = fields;
    for (const auto& line : std::as_const(m_lines))
        sending::offerNames(line.field, fields);
}

void MaskingSection::showPlanned(const QList<models::replay::Prepared>& parts) {
    m_examples.clear();
    m_suggestions.clear();
    for (const auto& part : parts) {
        for (const auto& example : part.masking.examples)
            m_examples.append({part.order.sourceTopic, example});
        m_suggestions += part.masking.suggestions;
    }
    showExample();
    showSuggestion();
}

QString MaskingSection::exampleId() const {
    if (m_examples.isEmpty())
        return {};
    const auto& [topic, message] = m_examples[m_example];
    return u"%1/%2/%3"_s.arg(topic, QString::number(message.partition), QString::number(message.offset));
}

void MaskingSection::toggleOriginals() {
    if (m_revealed == exampleId()) {
        m_revealed.clear();
        return showExample();
    }
    const auto& [topic, message] = m_examples[m_example];
    masking::askToShowOriginals(m_masks, topic,
                                QStringLiteral("partition %1, offset %2").arg(message.partition).arg(message.offset),
                                this, [this, id = exampleId(), masks = m_masks] {
                                    if (masks == m_masks && isVisible())
                                        m_revealed = id;
                                    showExample();
                                });
}

void MaskingSection::showExample() {
    m_example = m_examples.isEmpty() ? 0 : m_example % m_examples.size();
    const auto* example = m_examples.isEmpty() ? nullptr : &m_examples[m_example].message;
    const bool isRevealed = example != nullptr && m_revealed == exampleId();
    m_title->setText(
        example != nullptr
            ? tr("Example: partition %1, offset %2").arg(example->partition).arg(models::format::count(example->offset))
        : m_lines.isEmpty() ? tr("Nothing is masked.")
                            : tr("There is no example yet."));
    m_next->setVisible(m_examples.size() > 1);
    m_originals->setVisible(example != nullptr && m_masks);
    m_originals->setText(isRevealed ? tr("Hide originals") : tr("Show originals"));
    for (const auto& line : std::as_const(m_lines)) {
        const auto rule = models::masking::parseRule(u"*"_s, line.field->text().trimmed());
        const bool isShown = example != nullptr && rule && example->fields.contains(rule->field);
        const auto values = isShown ? example->fields.value(rule->field) : models::replay::MaskExample::Values();
        line.before->setText(!isShown ? QString() : isRevealed ? values.before : u"••••••••"_s);
        line.after->setInk(values.after.isEmpty() ? theme::Ink::Tertiary : theme::Ink::Primary);
        line.after->setText(example == nullptr || !rule ? QString()
                            : !isShown                  ? tr("not in this message")
                            : values.after.isEmpty()    ? tr("removed")
                                                        : values.after);
    }
}

void MaskingSection::showSuggestion() {
    m_suggestions.removeIf([this](const models::masking::Suggestion& each) {
        return m_declined.contains(each.rule.field) || std::ranges::any_of(m_lines, [&each](const Line& line) {
                   return line.field->text() == each.rule.field;
               });
    });
    m_suggestion->setVisible(!m_suggestions.isEmpty());
    if (m_suggestions.isEmpty())
        return m_suggestionText->setText({});
    const auto& first = m_suggestions.first();
    QString text = tr("%1 is not masked. %2").arg(first.rule.field, first.reason);
    if (const auto more = static_cast<int>(m_suggestions.size()) - 1; more > 0)
        text += u' ' + tr("%n more field(s) may be personal.", nullptr, more);
    m_suggestionText->setText(text);
}

void MaskingSection::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    m_revealed.clear();
    showExample();
}

} // namespace ui::replay
