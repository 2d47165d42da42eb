export * from '#test-app'
