export * from '#contract/core/rooms'
