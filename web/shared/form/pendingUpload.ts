/** Scrolls to an attachment that is still being saved, because submitting now would leave it out. Returns whether there is one. */
export function revealPendingUpload(form: Element): boolean {
  const pending = form.querySelector('[data-uploading]')
  pending?.scrollIntoView({ block: 'center' })
  return pending !== null
}
