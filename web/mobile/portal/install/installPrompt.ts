/** The browser offers its install dialog once, early, so the entry point keeps the offer for the 添加到桌面 page. */
interface InstallPrompt extends Event {
  prompt(): Promise<unknown>
}

export const installState: { offer: InstallPrompt | undefined; isInstalled: boolean } = { offer: undefined, isInstalled: false }

export function watchInstallPrompt(): void {
  window.addEventListener('beforeinstallprompt', (event) => (installState.offer = event as InstallPrompt))
  window.addEventListener('appinstalled', () => (installState.isInstalled = true))
}
