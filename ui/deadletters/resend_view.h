#pragma once
// Puts the plan for dead letters, its confirmation and its buttons into a card or into a dialog.

#include "ui/deadletters/resending.h"

#include <QWidget>

class QProgressBar;

namespace ui::widgets {
class PlainLabel;
class PlanConsent;
} // namespace ui::widgets

namespace ui::deadletters {

class ResendBody;

/// It is a child of its frame, so deleting the frame removes everything.
class ResendView : public QObject {
    Q_OBJECT
public:
    /// The caller puts frame() into its layout.
    static ResendView* inCard(Resending* resending, QWidget* parent);
    /// The dialog opens at once.
    static ResendView* inDialog(Resending* resending, QWidget* near);

    [[nodiscard]] QWidget* frame() const { return m_frame; }
    /// Moves the keyboard to where the user continues.
    void takeFocus();
    /// Removes the view, and leaves the plan open.
    void remove();

signals:
    void showRequested(const models::deadletters::LeftOutLetters& letters);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    using AddButton = std::function<QAction*(const QString& text, theme::ButtonKind kind, std::function<void()> run)>;
    ResendView(Resending* resending, QWidget* frame);
    void makeFoot();
    void makeButtons(const AddButton& add);
    void follow();
    void followTitle();
    void followButtons();
    void followProgress();
    void orderTabs();
    [[nodiscard]] bool offersPlainSending() const;
    [[nodiscard]] bool hasMoreToSend() const;
    [[nodiscard]] QString primaryText() const;
    void runPrimary();
    void openArrival();

    Resending* m_resending;
    QWidget* m_frame;
    ResendBody* m_body;
    QWidget* m_foot; ///< It stays in view while the body scrolls.
    QWidget* m_lock = nullptr;
    widgets::PlanConsent* m_consent = nullptr;
    widgets::PlainLabel* m_progressText = nullptr;
    QProgressBar* m_progress = nullptr;
    QAction *m_plain = nullptr, *m_try = nullptr, *m_stop = nullptr, *m_arrival = nullptr, *m_primary = nullptr;
    bool m_wantsFocus = false; ///< The keyboard moves on as soon as there is a plan or a result.
};

} // namespace ui::deadletters
