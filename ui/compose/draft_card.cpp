#include "ui/compose/draft_card.h"

#include "models/base/format.h"
#include "ui/compose/compose_fields.h"
#include "ui/compose/composer.h"
#include "ui/compose/content_form.h"
#include "ui/compose/generator_form.h"
#include "ui/compose/headers_form.h"
#include "ui/compose/key_form.h"
#include "ui/compose/options_form.h"
#include "ui/compose/part_editor.h"

#include <QApplication>
#include <QKeyEvent>
#include <QScrollArea>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace ui::compose {

using models::compose::Problem;

namespace {

constexpr int kLabelColumnWidth = 64;

QString retentionText(const models::sending::TopicProfile& topic) {
    if (topic.isCompacted())
        return DraftCard::tr("Keeps the latest value of each key");
    const qint64 retentionMs = topic.number(u"retention.ms"_s).value_or(-1);
    return retentionMs > 0 ? DraftCard::tr("Deletes messages after %1").arg(models::format::duration(retentionMs))
                           : QString();
}

} // namespace

DraftCard::DraftCard(Composer* composer, KeyWatch* keyWatch, const Actions& actions, QWidget* parent)
    : Card(parent)
    , m_composer(composer)
    , m_scroll(widgets::pageScroll(this)) {
    setAccessibleName(tr("Draft"));
    m_scroll->viewport()->setAutoFillBackground(false);
    m_scroll->widget()->setAutoFillBackground(false);
    auto* form = new QVBoxLayout(m_scroll->widget());
    form->setContentsMargins({});
    form->setSpacing(0);
    addFields(keyWatch, actions, form);
    form->addWidget(widgets::hairline(m_scroll->widget()));
    addFolds(actions, form);
    body()->setContentsMargins(1, 4, 1, 1);
    body()->setSpacing(0);
    body()->addWidget(m_scroll, 1);
    body()->addWidget(widgets::hairline(this));
    addSendBar(actions);
    // The window puts the focus into the key, and a form scrolls by itself only for Tab.
    connect(qApp, &QApplication::focusChanged, this, [this, key = m_key->editor()](const QWidget*, const QWidget* now) {
        if (now == key)
            m_scroll->ensureWidgetVisible(m_key);
    });
    connect(composer, &Composer::changed, this, [this] { refresh(); });
    refresh();
}

void DraftCard::addFields(KeyWatch* keyWatch, const Actions& actions, QVBoxLayout* form) {
    QWidget* owner = m_scroll->widget();
    auto* topicRow = new QWidget(owner);
    m_topic = new LabeledChoice(tr("Topic"), kFieldWidth, theme::Face::Mono, topicRow);
    m_topicNote = fieldNote(u"topicNote"_s, topicRow);
    auto* row = fieldRow(topicRow);
    row->addWidget(m_topic);
    row->addWidget(m_topicNote, 1);
    connect(m_topic, &QComboBox::textActivated, this, &DraftCard::topicChosen);
    m_key = new KeyForm(m_composer, owner);
    m_headers = new HeadersForm(m_composer, owner);
    m_content = new ContentForm(m_composer, keyWatch, actions.fill, actions.format, owner);

    QWidgetList labels;
    const auto addLine = [&](const QString& title, QWidget* field, int top, int bottom) {
        auto* label = new widgets::PlainLabel(title, owner, theme::Face::Text, theme::Ink::Secondary);
        label->setFixedHeight(theme::scaled(this, theme::kFieldHeight));
        labels.append(label);
        auto* line = fieldRow();
        line->setContentsMargins(kFormMargin, top, kFormMargin, bottom);
        line->addWidget(label, 0, Qt::AlignTop);
        line->addWidget(field, 1);
        form->addLayout(line, field == m_content ? 1 : 0);
    };
    addLine(tr("Topic"), topicRow, theme::kGap, 6);
    addLine(tr("Key"), m_key, 0, 6);
    addLine(tr("Headers"), m_headers, 0, kFormMargin);
    form->addWidget(widgets::hairline(owner));
    addLine(tr("Content"), m_content, theme::kGap, 6);
    int labelWidth = kLabelColumnWidth;
    for (const auto* label : std::as_const(labels))
        labelWidth = std::max(labelWidth, label->sizeHint().width());
    for (auto* label : std::as_const(labels))
        label->setMinimumWidth(labelWidth);
}

void DraftCard::addFolds(const Actions& actions, QVBoxLayout* form) {
    QWidget* owner = m_scroll->widget();
    m_generatorFold = new Fold(tr("Generate many"), owner);
    m_optionsFold = new Fold(tr("Options"), owner);
    m_generator = new GeneratorForm(m_composer, actions.shuffle, actions.startOver, owner);
    m_options = new OptionsForm(m_composer, owner);
    auto* titles = fieldRow();
    titles->setContentsMargins(4, 4, kFormMargin, 4);
    titles->addWidget(m_generatorFold);
    titles->addStretch(1);
    titles->addWidget(m_optionsFold);
    form->addLayout(titles);
    const auto addFolded = [this, form](Fold* fold, QWidget* folded, Fold* other) {
        folded->hide();
        form->addWidget(folded);
        connect(fold, &Fold::toggled, this, [this, folded, other](bool isOpen) {
            folded->setVisible(isOpen);
            if (!isOpen)
                return;
            other->setOpen(false);
            // The form has its new height only after the next layout.
            QTimer::singleShot(0, this, [this, folded] { m_scroll->ensureWidgetVisible(folded, 0, 0); });
        });
    };
    addFolded(m_generatorFold, m_generator, m_optionsFold);
    addFolded(m_optionsFold, m_options, m_generatorFold);
    connect(m_generator, &GeneratorForm::placeholderChosen, this, [this](const QString& text) {
        auto* editor = m_content->editor()->isHidden() ? m_key->editor() : m_content->editor();
        const QTextCursor cursor = editor->textCursor();
        editor->apply({cursor.selectionStart(), cursor.selectionEnd() - cursor.selectionStart(), text});
        editor->setFocus();
    });
}

void DraftCard::addSendBar(const Actions& actions) {
    using theme::ButtonKind;
    m_target = (new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Secondary))->shrinkable();
    m_verdict = (new widgets::PlainLabel({}, this))->shrinkable();
    m_verdict->setObjectName(u"verdict"_s);
    auto* bar = fieldRow();
    bar->setContentsMargins(kFormMargin, 9, kFormMargin, 9);
    bar->addWidget(m_target, 1);
    bar->addWidget(m_verdict);
    bar->addWidget(new widgets::Button(actions.leaveEmpty, ButtonKind::Quiet, this));
    m_sendOne = new widgets::Button(actions.sendOne, ButtonKind::Primary, this);
    bar->addWidget(m_sendOne);
    bar->addWidget(new widgets::Button(actions.sendAll, ButtonKind::Primary, this));
    bar->addWidget(new widgets::Button(actions.stop, tr("Stop"), ButtonKind::Normal, this));
    body()->addLayout(bar);
    connect(m_verdict, &widgets::PlainLabel::clicked, this, &DraftCard::verdictClicked);
}

void DraftCard::addAboveSend(QWidget* line) {
    body()->insertWidget(body()->count() - 1, line);
}

void DraftCard::setTopics(const QStringList& topics) {
    m_topics = topics;
    refresh();
}

void DraftCard::setCluster(const QString& name) {
    if (std::exchange(m_cluster, name) != name)
        refresh();
}

void DraftCard::setVerdict(const QString& text, theme::Ink ink) {
    m_verdict->setText(text);
    m_verdict->setInk(ink);
}

QWidget* DraftCard::firstField() const {
    if (m_composer->draft().topic.isEmpty())
        return m_topic;
    return m_key->editor();
}

void DraftCard::focusKey() {
    m_key->editor()->setFocus();
}

void DraftCard::focusValue() {
    if (!m_content->editor()->isHidden())
        m_content->editor()->setFocus();
}

bool DraftCard::isEditingJsonKey() const {
    return m_key->editor()->hasFocus() && m_key->editor()->syntax() == widgets::Syntax::Json;
}

QString DraftCard::numberProblem() const {
    return m_generator->numberProblem();
}

void DraftCard::showProblem(const Problem& problem) {
    switch (problem.place) {
    case Problem::Place::Value:
        return m_content->editor()->goToNextProblem();
    case Problem::Place::Key:
        focusKey();
        return m_key->editor()->goToNextProblem();
    case Problem::Place::Header:
        return m_headers->focusHeader(problem.header);
    case Problem::Place::Options:
        m_optionsFold->setOpen(true);
        return m_options->setFocus();
    }
}

void DraftCard::keyPressEvent(QKeyEvent* event) {
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    const bool isAboveValue = m_key->editor()->hasFocus() || m_headers->isAncestorOf(focusWidget());
    if (isEnter && isAboveValue && !event->modifiers().testFlag(Qt::ControlModifier))
        focusValue();
    else
        Card::keyPressEvent(event);
}

void DraftCard::refresh() {
    const auto& draft = m_composer->draft();
    QStringList topics = m_topics;
    if (!draft.topic.isEmpty() && !topics.contains(draft.topic))
        topics.prepend(draft.topic);
    m_topic->setChoices(topics, topics.indexOf(draft.topic));
    const auto destination = m_composer->destination();
    m_topicNote->setText(destination ? retentionText(destination->profile) : QString());
    for (auto* part : QWidgetList{m_key, m_headers, m_content, m_generatorFold, m_generator, m_optionsFold, m_options})
        part->setEnabled(!draft.topic.isEmpty());

    if (draft.topic.isEmpty())
        m_target->setText({});
    else if (draft.count == 1 && draft.value.format == models::compose::PartFormat::Null)
        m_target->setText(tr("Tombstone to %1 on %2").arg(draft.topic, m_cluster));
    else if (draft.count == 1)
        m_target->setText(tr("1 message to %1 on %2").arg(draft.topic, m_cluster));
    else
        m_target->setText(
            tr("%1 messages to %2 on %3").arg(models::format::count(draft.count), draft.topic, m_cluster));
    m_sendOne->setKind(draft.count > 1 ? theme::ButtonKind::Normal : theme::ButtonKind::Primary);
    refreshFolds();
}

void DraftCard::refreshFolds() {
    m_generatorFold->setNote(m_generator->summary(), theme::Ink::Primary);
    m_optionsFold->setNote(m_options->summary(), theme::Ink::Primary);
}

} // namespace ui::compose
